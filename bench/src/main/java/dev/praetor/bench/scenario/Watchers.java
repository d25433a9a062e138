package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Latencies;
import dev.praetor.bench.load.LoadClient;
import dev.praetor.bench.load.RequestRejectedException;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.ProcessMetrics;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Parks blocking queries on one path and wakes them all with each write. Each watcher then repeats its query with the
 * new index, as real clients do.
 *
 * @param watchers the number of connections, each with one blocking query
 * @param warmUpRounds the number of unmeasured writes
 * @param rounds the number of measured writes; each waits until all watchers have woken from the previous one
 * @param cpuBudget the {@link Measurement#budget()} for CPU time per delivery
 * @param memoryBudget the budget for memory per parked watcher
 */
public record Watchers(
        String name, int watchers, int warmUpRounds, int rounds, double cpuBudget, double memoryBudget, Subject subject)
        implements Scenario {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The data to watch. */
    public interface Subject {

        /** Creates the test data. Called once. */
        void prepare(SimpleClient client) throws IOException;

        /** Returns the path to watch, including any query string but without {@code index} and {@code wait}. */
        String path();

        /** Returns a watcher's request for the given path. */
        default byte[] request(int watcher, String blocking) {
            return Requests.get(blocking);
        }

        /** Returns the write that wakes every watcher. It differs in each round. */
        byte[] write(int round);
    }

    @Override
    public boolean needsRehearsal() {
        return warmUpRounds == 0;
    }

    @Override
    public List<Measurement> run(Target target) throws IOException {
        Latencies unused = new Latencies();
        try (SimpleClient writer = new SimpleClient(target.address());
                LoadClient load = new LoadClient(unused)) {
            subject.prepare(writer);
            Optional<ProcessMetrics> process = target.process();
            Round round = new Round(watchers);
            long before = process.isPresent() ? process.get().residentBytes() : 0;
            park(load, target, writer, round);
            double bytes = process.isPresent() ? process.get().residentBytes() - before : Double.NaN;
            for (int number = 0; number < warmUpRounds; number++) {
                wake(load, writer, round, number);
            }
            long cpuBefore = process.isPresent() ? process.get().cpuMicros() : 0;
            long[] slowest = new long[rounds];
            for (int number = 0; number < rounds; number++) {
                // Continue the numbering so that every write changes something.
                slowest[number] = wake(load, writer, round, warmUpRounds + number);
            }
            double cpu = process.isPresent() ? process.get().cpuMicros() - cpuBefore : Double.NaN;
            java.util.Arrays.sort(slowest);
            return List.of(
                    new Measurement(name + ": memory per watcher", "B", bytes / watchers, memoryBudget),
                    new Measurement(name + ": CPU per delivery", "us", cpu / ((double) watchers * rounds), cpuBudget),
                    new Measurement(name + ": write to last watcher woken, median", "ms", slowest[rounds / 2] / 1e6),
                    new Measurement(name + ": write to last watcher woken, worst", "ms", slowest[rounds - 1] / 1e6));
        }
    }

    /** Counts the watchers that a write has woken and parks them again. */
    private static final class Round {
        final int watchers;
        int woken;
        int rejection;

        Round(int watchers) {
            this.watchers = watchers;
        }
    }

    private void park(LoadClient load, Target target, SimpleClient writer, Round round) throws IOException {
        long index = writer.mustCall(Requests.get(subject.path())).index();
        load.open(target.address(), watchers, 100);
        for (int watcher = 0; watcher < watchers; watcher++) {
            load.send(watcher, blockingQuery(watcher, index));
        }
        // There is no way to see that a query is parked, so give the server time to read them all.
        load.run(
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(2000 + watchers / 5),
                (c, s, i) -> nextQuery(round, c, s, i),
                () -> false);
        round.woken = 0;
    }

    private byte @Nullable [] nextQuery(Round round, int watcher, int status, long index) {
        if (status != 200) {
            round.rejection = status;
            return null;
        }
        round.woken++;
        return blockingQuery(watcher, index);
    }

    private byte[] blockingQuery(int watcher, long index) {
        return subject.request(
                watcher, subject.path() + (subject.path().contains("?") ? "&" : "?") + "wait=10m&index=" + index);
    }

    private long wake(LoadClient load, SimpleClient writer, Round round, int number) throws IOException {
        round.woken = 0;
        long started = System.nanoTime();
        writer.mustCall(subject.write(number));
        load.run(
                started + TIMEOUT.toNanos(),
                (c, s, i) -> nextQuery(round, c, s, i),
                () -> round.woken >= round.watchers || round.rejection != 0);
        if (round.rejection != 0) {
            throw new RequestRejectedException(round.rejection, "a watcher's query");
        }
        if (round.woken < round.watchers) {
            throw new IOException(
                    name + ": " + round.woken + " of " + round.watchers + " watchers woken within " + TIMEOUT);
        }
        long last = System.nanoTime() - started;
        // Let the watchers park again before the next write.
        load.run(
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(200 + watchers / 20),
                (c, s, i) -> nextQuery(round, c, s, i),
                () -> false);
        return last;
    }
}
