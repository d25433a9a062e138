package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.subject.DefaultCluster;
import dev.praetor.bench.subject.ProcessMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Looks for leaks. It constantly replaces applications on a cluster from {@code init}, and requires every agent's resources
 * to level off. bench/README.md lists what legitimately grows, and how the scenario bounds it. Not thread-safe.
 */
public final class Churn {

    public static final String NAME = "churn";

    private static final int CLIENTS = 2;
    private static final int AGENTS = DefaultCluster.SERVERS + CLIENTS;
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(30);

    /** Outlasts the 15 minutes of a tombstone. */
    private static final Duration WARM_UP = Duration.ofMinutes(25);

    /** Enough to fill the caches. On a machine that cannot keep up, this extends the warm-up. */
    private static final long WARM_UP_APPLICATIONS = 5_000;

    /** Each third of the time after the warm-up must contain a whole cycle of every cache and log. */
    private static final Duration MIN_JUDGED_TIME = Duration.ofMinutes(45);

    /** The same in applications, which drive the cycles. */
    private static final long MIN_JUDGED_APPLICATIONS = 8_000;

    private static final Duration MIN_DURATION = WARM_UP.plus(MIN_JUDGED_TIME);

    private static final List<String> SETTINGS =
            List.of("history { max_age = \"10m\", max_bytes = 1048576 }", "replica_check_interval = \"5m\"");

    private final DefaultCluster cluster;
    private final List<ChurnSamples> agents;
    private final List<Measurement> results = new ArrayList<>();

    /** Null until the warm-up is over. */
    private @Nullable Progress warmUpEnd;

    private Progress previous = new Progress(Duration.ZERO, 0, 0);

    private record Progress(Duration time, long applications, long cpuMicros) {}

    private Churn(DefaultCluster cluster) {
        this.cluster = cluster;
        agents = IntStream.range(0, AGENTS)
                .mapToObj(agent -> new ChurnSamples(cluster, agent))
                .toList();
    }

    /** Runs the scenario on a new cluster. If the run aborts, the outcome has the results so far. */
    public static Outcome measure(String executable, Duration duration) throws IOException, InterruptedException {
        try (DefaultCluster cluster = new DefaultCluster(executable, CLIENTS, SETTINGS)) {
            cluster.setJavaOptions(ChurnSamples::javaOptions);
            cluster.enroll();
            Churn churn = new Churn(cluster);
            boolean passed = false;
            try {
                passed = churn.run(duration);
            } catch (IOException failure) {
                System.err.println(NAME + " aborted: " + failure);
            }
            for (int agent = 0; !passed && agent < AGENTS; agent++) {
                System.err.println("End of the log of " + ChurnSamples.name(agent) + ":\n" + cluster.logTail(agent));
            }
            return new Outcome(churn.results, passed);
        }
    }

    private boolean run(Duration duration) throws IOException {
        long firstTerm = term();
        long firstCpu = cpuMicros();
        previous = new Progress(Duration.ZERO, 0, firstCpu);
        ChurnLoad load = new ChurnLoad(cluster);
        try (load) {
            for (Duration time = SAMPLE_INTERVAL; time.compareTo(duration) <= 0; time = time.plus(SAMPLE_INTERVAL)) {
                load.sleepUntil(time);
                if (warmUpEnd == null && time.compareTo(WARM_UP) >= 0 && load.started() >= WARM_UP_APPLICATIONS) {
                    warmUpEnd = new Progress(time, load.started(), cpuMicros());
                    System.err.println("  the warm-up is over");
                    agents.forEach(ChurnSamples::endWarmUp);
                }
                sample(time, load);
            }
            load.sleepUntil(duration);
        }
        report("applications started", "", (double) load.started());
        report("CPU of the agents and the generator", "cores", (cpuMicros() - firstCpu) * 1e3 / duration.toNanos());
        report("failed requests", "", (double) load.failures());
        boolean level = judge(duration);
        long elections = term() - firstTerm;
        report("elections", "", (double) elections);
        String replicas = cluster.call(cluster.leader(), Requests.put("/v1/praetor/replicas", ""));
        boolean equal = replicas.contains("\"Status\":\"equal\"");
        System.err.println(equal ? "  the replicas are equal" : "  the replica check returned " + replicas);
        return level && equal && elections == 0 && load.failures() == 0;
    }

    private void sample(Duration time, ChurnLoad load) throws IOException {
        long seconds = time.toSeconds();
        Progress now = new Progress(time, load.started(), cpuMicros());
        System.err.printf(
                Locale.ROOT,
                "%6d s  started %d of %d applications, %d failed requests, %.2f cores%n",
                seconds,
                now.applications(),
                seconds * ChurnLoad.RATE,
                load.failures(),
                (now.cpuMicros() - previous.cpuMicros()) * 1e3 / SAMPLE_INTERVAL.toNanos());
        previous = now;
        for (int agent = 0; agent < AGENTS; agent++) {
            try {
                System.err.printf(
                        "%6d s  %s  %s%n",
                        seconds,
                        ChurnSamples.name(agent),
                        agents.get(agent).take().describe());
            } catch (IOException failure) {
                if (ProcessHandle.of(cluster.pid(agent)).isEmpty()) {
                    throw new IOException(ChurnSamples.name(agent) + " exited", failure);
                }
                load.fail(failure);
            }
        }
    }

    /** Returns false if a resource did not level off, or if a run that was long enough had too little load to tell. */
    private boolean judge(Duration duration) {
        for (int agent = 0; agent < AGENTS; agent++) {
            System.err.println("  grew most on " + ChurnSamples.name(agent) + ": "
                    + String.join(", ", agents.get(agent).largestGrowth()));
        }
        if (duration.compareTo(MIN_DURATION) < 0) {
            System.err.println("  NO VERDICT on resources: the run is too short. Use -endurance="
                    + MIN_DURATION.toSeconds() + " or more");
            return true;
        }
        if (warmUpEnd == null
                || duration.minus(warmUpEnd.time()).compareTo(MIN_JUDGED_TIME) < 0
                || previous.applications() - warmUpEnd.applications() < MIN_JUDGED_APPLICATIONS) {
            System.err.println(
                    "  NO VERDICT on resources: the load fell behind. Use a longer run or a quieter machine");
            return false;
        }
        List<Outcome> outcomes = agents.stream().map(ChurnSamples::judge).toList();
        outcomes.forEach(outcome -> results.addAll(outcome.results()));
        boolean level = outcomes.stream().allMatch(Outcome::passed);
        if (level) {
            System.err.println("  all resources leveled off");
        }
        return level;
    }

    private long term() throws IOException {
        long term = 0;
        for (int server = 0; server < DefaultCluster.SERVERS; server++) {
            term = Math.max(term, SteadyLoad.raftStat(cluster.call(server, Requests.get("/v1/agent/self")), "term"));
        }
        return term;
    }

    private long cpuMicros() throws IOException {
        List<Long> pids = IntStream.range(0, AGENTS).mapToObj(cluster::pid).toList();
        return new ProcessMetrics(pids).cpuMicros() + ProcessMetrics.self().cpuMicros();
    }

    private void report(String name, String unit, double value) {
        results.add(new Measurement(NAME + ": " + name, unit, value));
    }
}
