package dev.praetor.interop.fault;

import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.nemesis.FaultContext;
import dev.praetor.interop.fault.nemesis.Nemeses;
import dev.praetor.interop.fault.nemesis.Nemesis;
import dev.praetor.interop.fault.workload.AgentWithoutGossip;
import dev.praetor.interop.fault.workload.CheckResult;
import dev.praetor.interop.fault.workload.Tally;
import dev.praetor.interop.fault.workload.TimelineWorkload;
import dev.praetor.interop.fault.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Runs clients against a cluster while injecting random faults one at a time. After each fault, every server must
 * vote and accept writes again. Each kind of fault is injected once before any kind repeats.
 *
 * @param title the name of the run in the report
 * @param time how long to keep injecting faults
 * @param seed the seed for all random choices
 * @param wanted selects the kinds of faults
 */
record FaultRun(String title, Layout layout, Duration time, long seed, Predicate<Nemesis> wanted) {

    private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(3);

    /** The result of a run. */
    record Result(
            CheckResult checkResult, List<String> timelineViolations, List<String> agentViolations, Tally faults) {}

    /** Runs the test and prints a report. */
    Result run(Path directory) throws IOException {
        long started = System.nanoTime();
        SplittableRandom random = new SplittableRandom(seed);
        Tally faults = new Tally();
        List<Duration> recoveries = new ArrayList<>();
        try (Cluster cluster = Cluster.start(withJvmOptions().with("agentless { agent_api = true }"), directory);
                AgentWithoutGossip agent = layout.servers() > 1 ? new AgentWithoutGossip(cluster) : null;
                Workload workload = Workload.start(cluster, random.split());
                TimelineWorkload timeline =
                        layout.servers() > 1 ? TimelineWorkload.start(cluster, random.split()) : null) {
            workload.startAgentless(random.split());
            List<Nemesis> kinds =
                    Nemeses.applicableTo(cluster).stream().filter(wanted).toList();
            List<Nemesis> remaining = new ArrayList<>();
            do {
                if (remaining.isEmpty()) {
                    remaining.addAll(kinds);
                }
                Nemesis nemesis = remaining.remove(random.nextInt(remaining.size()));
                if (timeline != null && nemesis.shiftsClocks()) {
                    timeline.distrustClocks();
                }
                nemesis.inject(cluster, new FaultContext(random.split(), message -> print(started, message)));
                cluster.requireRunning();
                cluster.heal();
                Duration recovery = cluster.awaitWritable(RECOVERY_LIMIT);
                print(
                        started,
                        nemesis.name() + " ended; all servers accepted writes after " + recovery.toMillis() + " ms");
                cluster.awaitVoters(RECOVERY_LIMIT);
                recoveries.add(recovery);
                faults.count(nemesis.name());
            } while (System.nanoTime() - started < time.toNanos());
            workload.stop();
            List<String> timelineViolations = timeline == null ? List.of() : timeline.evaluate();
            CheckResult checkResult = workload.evaluate();
            report(checkResult, faults, recoveries);
            return new Result(checkResult, timelineViolations, agent == null ? List.of() : agent.violations(), faults);
        }
    }

    /** The optimizing compiler doubles the cost of every restart, so by default only the longest run uses it. */
    private Layout withJvmOptions() {
        return AgentEnvironment.SOAK || layout.servers() == 3 && layout.network() ? layout.inProduction() : layout;
    }

    private static void print(long started, String message) {
        System.err.printf(Locale.ROOT, "%7.2f s  %s%n", (System.nanoTime() - started) / 1e9, message);
    }

    private void report(CheckResult checkResult, Tally faults, List<Duration> recoveries) {
        List<Duration> sorted = recoveries.stream().sorted().toList();
        System.err.printf(
                """
                === %s, seed %d ===
                faults %d: %s
                writes everywhere again after a fault: median %d ms, worst %d ms
                %s
                """,
                title,
                seed,
                faults.total(),
                faults,
                sorted.get(sorted.size() / 2).toMillis(),
                sorted.getLast().toMillis(),
                checkResult.report());
    }
}
