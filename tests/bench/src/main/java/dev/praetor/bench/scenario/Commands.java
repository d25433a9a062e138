package dev.praetor.bench.scenario;

import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.subject.AgentProcess;
import dev.praetor.bench.subject.ProcessMetrics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Measures the median wall-clock time and mean CPU time of short CLI commands. */
public final class Commands {

    private static final int RUNS = 41;
    private static final List<String> COMMANDS =
            List.of("kv put bench/command value", "kv get bench/command", "members");

    private Commands() {}

    /**
     * Runs each executable's commands against its own agent. The executables alternate on every run, because the speed
     * of a shared machine drifts by more than they differ.
     *
     * @return the results of each executable, in argument order
     */
    public static List<Outcome> measure(List<String> executables, boolean https)
            throws IOException, InterruptedException {
        List<AgentProcess> agents = new ArrayList<>();
        try {
            for (String executable : executables) {
                agents.add(AgentProcess.start(executable, https ? AgentProcess.Mode.DEV_HTTPS : AgentProcess.Mode.DEV));
            }
            return measureInterleaved(https ? "commands-https" : "commands", executables, agents, https ? 2 : 1)
                    .stream()
                    .map(results -> new Outcome(results, true))
                    .toList();
        } finally {
            for (AgentProcess agent : agents) {
                agent.close();
            }
        }
    }

    private static List<List<Measurement>> measureInterleaved(
            String scenario, List<String> executables, List<AgentProcess> agents, double budget)
            throws IOException, InterruptedException {
        List<List<Measurement>> results = new ArrayList<>();
        executables.forEach(_ -> results.add(new ArrayList<>()));
        for (String command : COMMANDS) {
            double[][] times = new double[executables.size()][RUNS];
            long[] cpuMicros = new long[executables.size()];
            for (int run = 0; run < RUNS; run++) {
                for (int each = 0; each < executables.size(); each++) {
                    long before = ProcessMetrics.self().childCpuMicros();
                    times[each][run] = timeCommand(executables.get(each), command, agents.get(each));
                    cpuMicros[each] += ProcessMetrics.self().childCpuMicros() - before;
                    if (results.get(each).isEmpty()) {
                        // The mean would hide a cost that only the first command pays.
                        String first = scenario + ": first command, CPU";
                        results.get(each).add(new Measurement(first, "ms", cpuMicros[each] / 1e3, budget));
                    }
                }
            }
            String name = scenario + ": " + command.replace(" bench/command", "");
            for (int each = 0; each < executables.size(); each++) {
                results.get(each).add(new Measurement(name, "ms", Start.median(times[each]), budget));
                results.get(each).add(new Measurement(name + ", CPU", "ms", cpuMicros[each] / 1e3 / RUNS, budget));
            }
        }
        return results;
    }

    private static double timeCommand(String executable, String command, AgentProcess agent)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(executable));
        line.addAll(List.of(command.split(" ", -1)));
        ProcessBuilder builder =
                new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(agent.commandEnvironment());
        long started = System.nanoTime();
        int status = builder.start().waitFor();
        double millis = (System.nanoTime() - started) / 1e6;
        if (status != 0) {
            throw new IOException(command + " exited with status " + status);
        }
        return millis;
    }
}
