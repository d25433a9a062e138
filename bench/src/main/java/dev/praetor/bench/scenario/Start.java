package dev.praetor.bench.scenario;

import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.AgentProcess;
import dev.praetor.bench.subject.ProcessMetrics;
import dev.praetor.bench.subject.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures startup time and idle memory, as medians of several starts. */
public final class Start {

    private static final int RUNS = 5;
    private static final long SETTLE_SECONDS = 3;

    private Start() {}

    public static List<Measurement> measure(String executable, boolean durable)
            throws IOException, InterruptedException {
        AgentProcess.start(executable, durable).close(); // Not measured; warms the page cache.
        double[] port = new double[RUNS];
        double[] leader = new double[RUNS];
        double[] memory = new double[RUNS];
        for (int run = 0; run < RUNS; run++) {
            try (AgentProcess agent = AgentProcess.start(executable, durable)) {
                port[run] = agent.times().portNanos() / 1e6;
                leader[run] = agent.times().leaderNanos() / 1e6;
                TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
                memory[run] = agent.process().orElseThrow().residentBytes() / 1e6;
            }
        }
        return List.of(
                new Measurement("start: HTTP port open", "ms", median(port)),
                new Measurement("start: leader", "ms", median(leader)),
                new Measurement("start: resident memory, idle", "MB", median(memory)));
    }

    /** Measures one start of three TLS servers, each limited to a tenth of a core in a new child of the cgroup. */
    public static List<Measurement> measureLimited(String executable, Path cgroup)
            throws IOException, InterruptedException {
        // The default Raft timing, as in Consul's Helm chart.
        List<String> hcl = List.of("performance { raft_multiplier = 5 }");
        long started = System.nanoTime();
        try (Servers servers =
                Servers.startUntilLeader(executable, new Servers.Settings(3, 0, true, false, hcl, cgroup))) {
            ProcessMetrics processes = servers.process(servers.servers());
            return List.of(
                    new Measurement(
                            "start-limited: CPU until leader",
                            "s",
                            (processes.cpuMicros() + processes.childCpuMicros()) / 1e6,
                            2),
                    new Measurement("start-limited: time until leader", "s", (System.nanoTime() - started) / 1e9));
        }
    }

    /** Returns the median. Sorts the array in place. */
    static double median(double[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
