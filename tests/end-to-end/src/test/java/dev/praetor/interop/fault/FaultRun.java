package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.ReplicaComparison;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.nemesis.Effect;
import dev.praetor.interop.fault.nemesis.FaultContext;
import dev.praetor.interop.fault.nemesis.Nemeses;
import dev.praetor.interop.fault.nemesis.Nemesis;
import dev.praetor.interop.fault.workload.AgentWithoutGossip;
import dev.praetor.interop.fault.workload.CheckResult;
import dev.praetor.interop.fault.workload.LockedJobs;
import dev.praetor.interop.fault.workload.TimelineWorkload;
import dev.praetor.interop.fault.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * Runs clients against a cluster while injecting a list of faults one at a time. After each fault, every server must
 * vote and accept writes again. At the end, all must have the same state.
 *
 * <p>The run fails unless every listed fault had its {@link Effect}. Drawing faults until a time is up would not work:
 * with a fixed seed, that always draws the same ones, and the machine's speed decides how many.
 *
 * @param title the name of the run in the report
 * @param faults the names of the faults, in order
 * @param seed the seed for all random choices
 */
record FaultRun(String title, Layout layout, List<String> faults, long seed) {

    /** A fault can miss by chance, such as when it races with an election. */
    private static final int ATTEMPTS = 3;

    private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(3);

    /** The result of a run. */
    record Result(
            CheckResult checkResult,
            List<String> timelineViolations,
            List<String> agentViolations,
            List<String> jobViolations) {}

    /** Runs the test and prints a report. */
    Result run(Path directory) throws IOException {
        long started = System.nanoTime();
        SplittableRandom random = new SplittableRandom(seed);
        assertThat(faults).as("the faults for %s", title).isNotEmpty().isSubsetOf(Nemeses.namesFor(layout));
        List<Duration> recoveries = new ArrayList<>();
        try (Cluster cluster = Cluster.start(withJvmOptions().with("agentless { agent_api = true }"), directory);
                AgentWithoutGossip agent = layout.servers() > 1 ? new AgentWithoutGossip(cluster) : null;
                LockedJobs jobs = layout.servers() > 1 ? new LockedJobs(cluster, directory) : null;
                Workload workload = Workload.start(cluster, random.split());
                TimelineWorkload timeline =
                        layout.servers() > 1 ? TimelineWorkload.start(cluster, random.split()) : null) {
            workload.startAgentless(random.split());
            if (layout.servers() > 1) {
                // With a generator of their own, the writers do not change which faults a seed selects.
                workload.startJavaWriters(new SplittableRandom(~seed));
            }
            Settings.require(
                    !layout.faultyDisks() || cluster.controlsDisks()
                            ? ""
                            : "disk faults cannot be injected on this machine");
            for (String fault : faults) {
                Nemesis nemesis = Nemeses.named(fault);
                if (timeline != null && nemesis.shiftsClocks()) {
                    timeline.distrustClocks();
                }
                recoveries.add(
                        inject(nemesis, cluster, new FaultContext(random.split(), message -> print(started, message))));
            }
            workload.stop();
            List<String> timelineViolations = timeline == null ? List.of() : timeline.evaluate();
            List<String> jobViolations = jobs == null ? List.of() : jobs.evaluate();
            CheckResult checkResult = workload.evaluate();
            report(checkResult, recoveries);
            cluster.requireEqualReplicas(cluster.servers());
            return new Result(
                    checkResult, timelineViolations, agent == null ? List.of() : agent.violations(), jobViolations);
        }
    }

    /** Injects a fault until it has its effect, and returns how long the servers then took to accept writes again. */
    static Duration inject(Nemesis nemesis, Cluster cluster, FaultContext context) throws IOException {
        for (int attempt = 1; ; attempt++) {
            Effect effect = nemesis.inject(cluster, context);
            cluster.requireRunning();
            cluster.heal();
            Duration recovery = cluster.awaitWritable(RECOVERY_LIMIT);
            context.log()
                    .accept("%s %s: %s; all servers accepted writes after %d ms"
                            .formatted(
                                    effect.observed() ? "INJECTED" : "MISSED",
                                    nemesis.name(),
                                    effect.description(),
                                    recovery.toMillis()));
            cluster.awaitVoters(RECOVERY_LIMIT);
            // A later fault may erase the traces of a repair.
            cluster.servers().forEach(server -> ReplicaComparison.requireNoRepair(server.data()));
            if (effect.observed() || attempt == ATTEMPTS) {
                effect.require(nemesis.name());
                return recovery;
            }
        }
    }

    /** The optimizing compiler doubles the cost of every restart, so by default only the longest run uses it. */
    private Layout withJvmOptions() {
        return AgentEnvironment.SOAK || layout.servers() == 3 && layout.network() ? layout.inProduction() : layout;
    }

    private static void print(long started, String message) {
        System.err.printf(Locale.ROOT, "%7.2f s  %s%n", (System.nanoTime() - started) / 1e9, message);
    }

    private void report(CheckResult checkResult, List<Duration> recoveries) {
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
                faults.size(),
                faults,
                sorted.get(sorted.size() / 2).toMillis(),
                sorted.getLast().toMillis(),
                checkResult.report());
    }
}
