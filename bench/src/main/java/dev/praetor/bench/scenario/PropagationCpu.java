package dev.praetor.bench.scenario;

import static dev.praetor.bench.scenario.PropagationRun.mark;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.load.WebInstance;
import dev.praetor.bench.scenario.PropagationRun.Step;
import dev.praetor.bench.subject.DefaultCluster;
import dev.praetor.bench.subject.ProcessMetrics;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/** Measures what prompt delivery costs, both under constant changes and when nothing changes. */
final class PropagationCpu {

    private static final int WATCHERS = 1_000;
    private static final int CHANGES_PER_SECOND = 500;
    private static final int WRITERS = 20;
    private static final int CHECKS = 100;

    private PropagationCpu() {}

    /** Each watcher has its own subject, and is on a client agent. Half read a key with {@code stale}, and half a service. */
    static void ofWatchers(PropagationRun run) throws IOException, InterruptedException {
        DefaultCluster cluster = run.startCluster();
        int subjects = Math.max(WRITERS, run.scaled(WATCHERS)) / WRITERS * WRITERS;
        List<Integer> clients = cluster.clients();
        LongAdder changes = new LongAdder();
        LongAdder deliveries = new LongAdder();
        List<BlockingWatcher> watchers = new ArrayList<>();
        for (int subject = 0; subject < subjects; subject++) {
            String path = subject % 2 == 0 ? "/v1/kv/k" + subject + "?stale" : "/v1/health/service/s" + subject;
            watchers.add(run.own(new BlockingWatcher(cluster.http(clients.get(subject % clients.size())), path, "")));
        }

        InetSocketAddress leader = cluster.http(cluster.leader());
        ProcessMetrics agents = new ProcessMetrics(IntStream.range(0, DefaultCluster.SERVERS + clients.size())
                .mapToObj(cluster::pid)
                .toList());
        long period = TimeUnit.SECONDS.toNanos(WRITERS) / run.settings.rate().orElse(CHANGES_PER_SECOND);
        long started = System.nanoTime();
        long warm = started + run.settings.warmUp().toNanos();
        long end = warm + run.settings.time().toNanos();
        Step watch = subject -> watchers.get(subject).await(result -> {
            deliveries.increment();
            return result.status() == 200 && System.nanoTime() - end > 0;
        });
        // The writes continue until every watcher has woken after the end.
        AtomicInteger watching = new AtomicInteger(subjects);
        Step write = writer -> {
            SimpleClient client = run.connect(leader);
            for (int round = 0; watching.get() > 0; round++) {
                Pause.until(started + round * period + writer * period / WRITERS);
                int subject = (round * WRITERS + writer) % subjects;
                client.mustCall(
                        subject % 2 == 0
                                ? Requests.put("/v1/kv/k" + subject, mark(round))
                                : ClusterChanges.registration("s" + subject, round));
                changes.increment();
            }
        };
        PropagationRun.inParallel(subjects + WRITERS + 1, number -> {
            if (number < subjects) {
                watch.run(number);
                watching.decrementAndGet();
            } else if (number < subjects + WRITERS) {
                write.run(number - subjects);
            } else {
                Pause.until(warm);
                changes.reset();
                deliveries.reset();
                String row = subjects + " watchers, ";
                run.add(row + "CPU of all agents", "% core", cpuPercent(agents, run.settings.time()), Double.NaN);
                double seconds = (System.nanoTime() - warm) / 1e9;
                run.add(row + "changes", "1/s", changes.sum() / seconds, Double.NaN);
                run.add(row + "deliveries", "1/s", deliveries.sum() / seconds, Double.NaN);
            }
        });
    }

    static void ofIdleAgent(PropagationRun run) throws IOException, InterruptedException {
        DefaultCluster cluster = run.startCluster();
        int agent = cluster.clients().getFirst();
        for (int number = 0; number < CHECKS; number++) {
            WebInstance instance = run.own(new WebInstance(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
            cluster.call(agent, instance.registration("app", "app-" + number, InstanceChanges.CHECK_INTERVAL));
        }
        byte[] checks = Requests.get("/v1/agent/checks");
        PropagationRun.poll(
                "all checks to pass", () -> !cluster.call(agent, checks).contains("\"critical\""));
        Pause.ofMillis(run.settings.warmUp().toMillis());
        run.add(
                "CPU of an idle client agent with " + CHECKS + " checks",
                "% core",
                cpuPercent(new ProcessMetrics(List.of(cluster.pid(agent))), run.settings.time()),
                Double.NaN);
    }

    private static double cpuPercent(ProcessMetrics processes, Duration time) throws IOException {
        long started = System.nanoTime();
        long before = processes.cpuMicros();
        Pause.ofMillis(time.toMillis());
        return 100.0 * TimeUnit.MICROSECONDS.toNanos(processes.cpuMicros() - before) / (System.nanoTime() - started);
    }
}
