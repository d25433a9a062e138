package dev.praetor.bench.scenario;

import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.subject.AgentProcess;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures startup time and idle memory, as medians of several starts. */
public final class Start {

    private static final int RUNS = 5;
    private static final long SETTLE_SECONDS = 3;

    private Start() {}

    public static Outcome measure(String executable) throws IOException, InterruptedException {
        AgentProcess.start(executable, AgentProcess.Mode.DEV).close(); // Not measured; warms the page cache.
        double[] port = new double[RUNS];
        double[] leader = new double[RUNS];
        double[] memory = new double[RUNS];
        for (int run = 0; run < RUNS; run++) {
            try (AgentProcess agent = AgentProcess.start(executable, AgentProcess.Mode.DEV)) {
                port[run] = agent.times().portNanos() / 1e6;
                leader[run] = agent.times().leaderNanos() / 1e6;
                TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
                memory[run] = agent.process().residentBytes() / 1e6;
            }
        }
        return new Outcome(
                List.of(
                        new Measurement("start: HTTP port open", "ms", median(port)),
                        new Measurement("start: leader", "ms", median(leader)),
                        new Measurement("start: resident memory, idle", "MB", median(memory))),
                true);
    }

    /** Returns the median. Sorts the array in place. */
    static double median(double[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
