package dev.praetor.bench.sweep;

import dev.praetor.bench.load.Pause;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Measures the rows of one table on all programs, which run side by side and take turns, so that they share the machine's
 * noise. A row's result is the median CPU time per call: a mean would depend on which row meets a collection of a large
 * heap. Not thread-safe.
 */
public final class Sweep {

    public static final List<String> TABLES = List.of("agent", "ui", "servers", "datacenters", "peering", "proxies");

    private static final int ROUNDS = 5;

    /** Agents are quiet if they use less than a tenth of a core for this long. */
    private static final int QUIET_MILLIS = 3;

    private static final int MAX_SETTLE_MILLIS = 300;

    /** Rows below this CPU time have no budget, because their ratio is mostly noise. */
    private static final double NOISE_MILLIS = 2;

    /**
     * The options of a sweep.
     *
     * @param only selects rows by a part of their name
     * @param scale the factor for the number of calls
     */
    public record Settings(Size size, Pattern only, double scale) {}

    /** The samples of one row on one side, in milliseconds per call. */
    private static final class Samples {
        final List<Double> cpu = new ArrayList<>();
        final List<Double> wall = new ArrayList<>();
        String response = "";
    }

    /** @param sides the samples by side, which are empty for a side that lacks the feature */
    private record Result(Row row, List<Samples> sides) {}

    private final String name;
    private final Settings settings;
    private final List<Side> sides = new ArrayList<>();
    private final List<Result> results = new ArrayList<>();
    private boolean passed = true;

    /** The number of the next call. It never repeats, so that every write is a change. */
    private int next = 1;

    private Sweep(String table, Settings settings) {
        this.name = "sweep/" + table;
        this.settings = settings;
    }

    /** Returns an outcome for each executable. A row with a wrong response has no result, and fails the outcomes. */
    public static List<Outcome> measure(String table, List<String> executables, Settings settings)
            throws IOException, InterruptedException {
        return new Sweep(table, settings).run(RowTable.load(table), executables);
    }

    private List<Outcome> run(RowTable table, List<String> executables) throws IOException, InterruptedException {
        List<Row> rows = table.rows().stream()
                .filter(row -> settings.only().matcher(row.name()).find())
                .toList();
        if (rows.isEmpty()) {
            return List.of();
        }
        try {
            for (String executable : executables) {
                sides.add(new Side(executable, table, settings.size()));
            }
            setUp(table.macro("setup"));
            for (Row row : rows) {
                measure(row);
            }
        } finally {
            for (Side side : sides) {
                side.close();
            }
        }
        return IntStream.range(0, sides.size())
                .mapToObj(side -> new Outcome(measurements(side), passed))
                .toList();
    }

    /** Sets up all sides at once, because they spend much of that time waiting for elections. */
    private void setUp(List<Step> steps) throws IOException, InterruptedException {
        List<Callable<String>> tasks = sides.stream()
                .<Callable<String>>map(side -> () -> side.call(steps, 0))
                .toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<String> task : threads.invokeAll(tasks)) {
                task.get();
            }
        } catch (ExecutionException failure) {
            throw new IOException(failure.getCause());
        }
    }

    private void measure(Row row) throws IOException {
        Result result = new Result(row, sides.stream().map(_ -> new Samples()).toList());
        int calls = (int) Math.ceil(
                settings.scale() * (settings.size().equals(Size.SMALL) ? row.smallCalls() : row.largeCalls()));
        try {
            for (Side side : sides) {
                if (supports(side, row)) {
                    side.call(row.steps(Step.Phase.ONCE), next);
                }
            }
            next++;
            takeTurns(new Result(row, sides.stream().map(_ -> new Samples()).toList()), 1 + calls / 2, false);
            for (int round = 0; round < Math.min(ROUNDS, calls); round++) {
                takeTurns(result, Math.max(1, calls / ROUNDS), round % 2 == 0);
            }
            results.add(result);
            System.err.println("  " + row.name() + ": "
                    + result.sides().stream()
                            .filter(samples -> !samples.cpu.isEmpty())
                            .map(samples -> String.format(Locale.ROOT, "%.2f ms", median(samples.cpu)))
                            .collect(Collectors.joining(", ")));
        } catch (IOException wrong) {
            System.err.println("  " + row.name() + ": WRONG: " + wrong.getMessage());
            passed = false;
        }
        for (Side side : sides) {
            side.endRow();
        }
    }

    private static boolean supports(Side side, Row row) {
        return side.isPraetor || !row.flags().contains(Row.Flag.PRAETOR_ONLY);
    }

    /** Makes the same calls on each side, and fails if the sizes of the last responses differ by more than a fifth. */
    private void takeTurns(Result result, int calls, boolean reversed) throws IOException {
        int first = next;
        next += calls;
        for (int turn = 0; turn < sides.size(); turn++) {
            int side = reversed ? sides.size() - 1 - turn : turn;
            if (supports(sides.get(side), result.row())) {
                call(sides.get(side), result.row(), first, result.sides().get(side));
            }
        }
        String ours = result.sides().getFirst().response;
        String theirs = result.sides().getLast().response;
        if (isCompared(result)
                && !result.row().flags().contains(Row.Flag.SIZES_DIFFER)
                && Math.abs(ours.length() - theirs.length()) > 100 + theirs.length() / 5) {
            throw new IOException("the responses have %d and %d bytes:%n%s%n%s"
                    .formatted(ours.length(), theirs.length(), Side.quote(ours), Side.quote(theirs)));
        }
    }

    /** Makes the calls from {@code first} up to {@link #next}. They make one sample, unless other steps lie between them. */
    private void call(Side side, Row row, int first, Samples samples) throws IOException {
        List<Step> before = row.steps(Step.Phase.BEFORE);
        List<Step> measured = row.steps(Step.Phase.MEASURED);
        int batch = before.isEmpty() ? next - first : 1;
        for (int start = first; start < next; start += batch) {
            side.call(before, start);
            long cpu = settledNanos(side);
            long started = System.nanoTime();
            for (int number = start; number < start + batch; number++) {
                samples.response = side.call(measured, number);
            }
            samples.wall.add((System.nanoTime() - started) / 1e6 / batch);
            samples.cpu.add((settledNanos(side) - cpu) / 1e6 / batch);
        }
    }

    /** Returns the CPU time once the agents are quiet, so that deferred work counts for the calls that caused it. */
    private static long settledNanos(Side side) throws IOException {
        long nanos = side.cpuNanos();
        for (int waited = 0; waited < MAX_SETTLE_MILLIS; waited += QUIET_MILLIS) {
            long before = nanos;
            Pause.ofMillis(QUIET_MILLIS);
            nanos = side.cpuNanos();
            if ((nanos - before) / 1e6 < QUIET_MILLIS / 10.0) {
                break;
            }
        }
        return nanos;
    }

    private static boolean isCompared(Result result) {
        return result.sides().stream().noneMatch(samples -> samples.cpu.isEmpty());
    }

    private List<Measurement> measurements(int side) {
        List<Measurement> all = new ArrayList<>();
        for (Result result : results) {
            Samples samples = result.sides().get(side);
            String label = name + ": " + result.row().name();
            if (!samples.cpu.isEmpty()) {
                double cpu = median(samples.cpu);
                double budget = result.row().runsCommand() ? 2.5 : 1.5;
                all.add(new Measurement(
                        label, "ms", cpu, isCompared(result) && cpu > NOISE_MILLIS ? budget : Double.NaN));
                if (result.row().flags().contains(Row.Flag.WALL_TIME)) {
                    all.add(new Measurement(label + ", wall time", "ms", median(samples.wall), 1.5));
                }
            }
        }
        addMean(
                all,
                side,
                "requests",
                row -> !row.runsCommand(),
                settings.size().equals(Size.SMALL) ? 1 : 0.5);
        addMean(all, side, "commands", Row::runsCommand, Double.NaN);
        return all;
    }

    /** The ratio of two sides' geometric means is the geometric mean of their ratios. */
    private void addMean(List<Measurement> all, int side, String kind, Predicate<Row> selected, double budget) {
        List<Result> rows = results.stream()
                .filter(result -> isCompared(result) && selected.test(result.row()))
                .toList();
        rows.stream()
                .mapToDouble(result -> Math.log(median(result.sides().get(side).cpu)))
                .average()
                .ifPresent(mean -> all.add(new Measurement(
                        name + ": geometric mean of " + rows.size() + " " + kind, "ms", Math.exp(mean), budget)));
    }

    private static double median(List<Double> samples) {
        return samples.stream().sorted().toList().get(samples.size() / 2);
    }
}
