package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Servers;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Kills the leader with SIGKILL under load and measures the time until a new write succeeds.
 *
 * @param kills the number of kills
 */
record LeaderKill(String name, int kills) implements Scenario {

    private static final int WRITERS_PER_SERVER = 16;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** Consul takes 2.4 s (median) and 3.4 s (worst). The targets are 0.7 s and 1.5 s. */
    private static final double MEDIAN_BUDGET = 0.7 / 2.4;

    private static final double WORST_BUDGET = 1.5 / 3.4;

    @Override
    public List<Measurement> run(Target target) throws IOException {
        if (!(target instanceof Servers servers) || servers.followers().isEmpty()) {
            System.err.println(name + " skipped: it requires -servers=N with more than one server");
            return List.of();
        }
        double[] millis = new double[kills];
        try {
            for (int kill = 0; kill < kills; kill++) {
                millis[kill] = millisToNextWrite(servers);
                servers.restartKilled();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
        Arrays.sort(millis);
        return List.of(
                new Measurement(name + ": next write, median", "ms", millis[kills / 2], MEDIAN_BUDGET),
                new Measurement(name + ": next write, worst", "ms", millis[kills - 1], WORST_BUDGET));
    }

    private double millisToNextWrite(Servers servers) throws IOException, InterruptedException {
        AtomicBoolean stop = new AtomicBoolean();
        AtomicLong killed = new AtomicLong(Long.MAX_VALUE);
        AtomicLong accepted = new AtomicLong();
        List<Thread> writers = new ArrayList<>();
        for (InetSocketAddress follower : servers.followers()) {
            for (int writer = 0; writer < WRITERS_PER_SERVER; writer++) {
                String key = "/v1/kv/bench/kill/" + writers.size();
                writers.add(Thread.ofPlatform().daemon().start(() -> write(follower, key, stop, killed, accepted)));
            }
        }
        TimeUnit.SECONDS.sleep(2); // Build up load before the kill.
        killed.set(servers.killLeader());
        while (accepted.get() == 0) {
            if (System.nanoTime() - killed.get() > TIMEOUT_NANOS) {
                throw new IOException(name + ": no write was accepted within a minute of the kill");
            }
            TimeUnit.MILLISECONDS.sleep(1);
        }
        stop.set(true);
        for (Thread writer : writers) {
            writer.join();
        }
        return (accepted.get() - killed.get()) / 1e6;
    }

    /** Writes until stopped, and records when the first write sent after the kill succeeds. */
    private static void write(
            InetSocketAddress address, String key, AtomicBoolean stop, AtomicLong killed, AtomicLong accepted) {
        while (!stop.get()) {
            try (SimpleClient client = new SimpleClient(address, REQUEST_TIMEOUT)) {
                while (!stop.get()) {
                    long sent = System.nanoTime();
                    boolean sentAfterKill = killed.get() != Long.MAX_VALUE && sent - killed.get() >= 0;
                    if (client.call(Requests.put(key, "x")).status() == 200 && sentAfterKill) {
                        accepted.compareAndSet(0, System.nanoTime());
                    }
                }
            } catch (IOException e) {
                Thread.onSpinWait(); // Reconnect.
            }
        }
    }
}
