package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.SeedSource;
import dev.praetor.model.recovery.Quorum;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.server.StorageReports;
import dev.praetor.server.autopilot.AutopilotView;
import dev.praetor.server.recovery.FaultyCluster.Fault;
import dev.praetor.server.recovery.FaultyCluster.Kind;
import dev.praetor.server.replicas.ReplicaView;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Gives every pair of faults on three and five servers to the real decisions. Whichever faults end later, the cluster
 * must work at least as well with a step as without it. The seed chooses the leader, the order of the responses and the
 * moment at which each fault is observed.
 */
class TwoFaultsTest {
    private enum Step {
        CLEANUP,
        LEAVE,
        DEMOTION,
        HANDOVER,
        EXIT,
        REPAIR
    }

    private final Set<Step> taken = EnumSet.noneOf(Step.class);
    private final Set<Step> harmful = EnumSet.noneOf(Step.class);
    private final Map<Step, String> violations = new EnumMap<>(Step.class);

    @ParameterizedTest
    @SeedSource(count = 3)
    void noAutomaticStepMakesTheClusterWorse(long seed) {
        Random random = new Random(seed);
        for (List<String> voters : List.of(List.of("a", "b", "c"), List.of("a", "b", "c", "d", "e"))) {
            List<Fault> faults = voters.stream()
                    .flatMap(id -> Stream.of(Kind.values()).map(kind -> new Fault(id, kind)))
                    .toList();
            String leader = voters.get(random.nextInt(voters.size()));
            // A handover can only harm three servers, and only while the leader's slow disk looks stalled, which is
            // rare.
            int observations = voters.size() == 3 ? 8 : 1;
            for (Fault first : faults) {
                for (Fault second : faults) {
                    FaultyCluster cluster =
                            elect(new FaultyCluster(List.of(voters), leader, List.of(first, second), Set.of()));
                    for (int observation = 0; observation < observations; observation++) {
                        check(cluster, random);
                    }
                }
            }
        }
        assertThat(violations).isEmpty();
        assertThat(taken).containsExactly(Step.values());
        assertThat(harmful).as("steps that would do harm without their check").containsExactly(Step.values());
    }

    private static FaultyCluster elect(FaultyCluster cluster) {
        return cluster.canLead(cluster.leader())
                ? cluster
                : cluster.withLeader(cluster.voters().stream()
                        .filter(id -> cluster.syncsFast(id) && cluster.most(cluster::syncsFast))
                        .findFirst()
                        .orElse(""));
    }

    private void check(FaultyCluster cluster, Random random) {
        Map<String, StorageReport> reports = new TreeMap<>();
        cluster.voters().stream()
                .filter(id -> !cluster.has(id, Kind.DOWN))
                .forEach(id -> reports.put(id, report(cluster, id, random)));
        if (!cluster.leader().isEmpty()) {
            checkMembership(cluster, new AutopilotView(cluster.voters(), cluster.leader(), reports));
        }
        RaftPosition position = Surveys.following(cluster.leader(), Surveys.CLUSTER, String.join("", cluster.voters()));
        Surveys survey = new Surveys();
        reports.forEach((id, report) -> survey.add(id, position, report));
        Collections.shuffle(survey.reports, random);
        reports.forEach((id, report) -> {
            if (report.stalled()) {
                Duration pending = Duration.ofMillis(report.pendingMillis());
                checkFailover(
                        cluster,
                        id,
                        StallPlan.of(id, position, pending, survey.build().statuses()));
            } else if (cluster.syncs(id)) {
                boolean repairs = new ReplicaView(cluster.voters(), reports).repairs(id);
                judge(Step.REPAIR, repairs, isSpare(cluster, id), cluster, cluster.withoutServer(id));
            }
        });
    }

    private static StorageReport report(FaultyCluster cluster, String id, Random random) {
        if (cluster.has(id, Kind.REPAIRING)) {
            return random.nextBoolean() ? StorageReports.WAITING : StorageReports.CATCHING_UP;
        }
        if (cluster.has(id, Kind.HUNG_DISK)) {
            return StorageReports.disk(random.nextLong(4000, 90_000), true);
        }
        // A slow disk is often between two writes, and some of its writes outlast the stall limit.
        return cluster.has(id, Kind.SLOW_DISK)
                ? StorageReports.disk(random.nextBoolean() ? 0 : random.nextLong(7000), true)
                : StorageReports.disk(random.nextLong(300), false);
    }

    private void checkMembership(FaultyCluster cluster, AutopilotView autopilot) {
        List<String> down = cluster.voters().stream()
                .filter(id -> cluster.has(id, Kind.DOWN))
                .toList();
        List<String> removals = autopilot.removals();
        assertThat(removals).isSubsetOf(down);
        for (String id : down) {
            FaultyCluster after = cluster.withoutVotes(removals.contains(id) ? removals : List.of(id));
            judge(Step.CLEANUP, removals.contains(id), isSpare(cluster, id), cluster, after);
        }
        for (String id : cluster.voters()) {
            if (!id.equals(cluster.leader())) {
                FaultyCluster after = cluster.withoutVotes(List.of(id));
                boolean removes = Quorum.of(cluster.voters()).allowsRemovalOf(id, autopilot.working());
                judge(Step.LEAVE, removes, isSpare(cluster, id), cluster, after);
                // A healthy voter also waits until all others are healthy.
                boolean next = !cluster.syncs(id) || cluster.voters().stream().allMatch(cluster::syncsFast);
                judge(Step.DEMOTION, autopilot.demotes(id), next && isSpare(cluster, id), cluster, after);
            }
        }
    }

    private void checkFailover(FaultyCluster cluster, String id, StallPlan plan) {
        if (!plan.successors().stream().map(ServerStatus::id).allMatch(cluster::syncsFast)) {
            violations.putIfAbsent(Step.HANDOVER, "unfit successor in " + cluster);
        }
        if (id.equals(cluster.leader())) {
            judge(Step.HANDOVER, !plan.successors().isEmpty(), isSpare(cluster, id), cluster, cluster.withLeader(""));
        }
        boolean due = isSpare(cluster, id) && cluster.syncsFast(cluster.leader());
        judge(Step.EXIT, plan.mayExit(), due, cluster, cluster.withoutServer(id));
    }

    private static boolean isSpare(FaultyCluster cluster, String id) {
        return cluster.most(other -> !other.equals(id) && cluster.syncsFast(other));
    }

    /** @param due whether the step is so clearly safe that it must happen */
    private void judge(Step step, boolean decided, boolean due, FaultyCluster before, FaultyCluster after) {
        List<Fault> faults = before.faults();
        boolean worse = Stream.of(faults, faults.subList(0, 1), faults.subList(1, 2), List.<Fault>of())
                .anyMatch(lasting -> after.withFaults(lasting)
                                .service()
                                .compareTo(before.withFaults(lasting).service())
                        < 0);
        if (worse) {
            harmful.add(step);
        }
        if (decided) {
            taken.add(step);
        }
        if (decided ? worse : due) {
            violations.putIfAbsent(step, (decided ? "harmful: " : "missing: ") + before + " to " + after);
        }
    }
}
