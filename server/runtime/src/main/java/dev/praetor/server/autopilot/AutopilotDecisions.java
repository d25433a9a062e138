package dev.praetor.server.autopilot;

import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.recovery.Quorum;
import dev.praetor.model.recovery.VoterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Decides which servers the leader promotes or removes. Pure. */
final class AutopilotDecisions {

    /** How long a voter may be down for a restart before it is removed. */
    static final Duration RESTART_GRACE_PERIOD = Duration.ofSeconds(30);

    private AutopilotDecisions() {}

    /**
     * Returns the servers to promote: those that have been healthy for the stabilization time. A leader that has not
     * been polling for that long promotes every healthy server, so that a new cluster forms quickly.
     */
    static List<KnownServer> promotions(AutopilotOverview overview, AutopilotConfig config, Instant now) {
        Instant since = overview.since();
        Duration stabilization = config.serverStabilizationTime();
        Duration polled = since == null ? Duration.ZERO : Duration.between(since, now);
        boolean polledLongEnough =
                polled.compareTo(stabilization.multipliedBy(11).dividedBy(10)) > 0;
        Duration needed = polledLongEnough ? stabilization : Duration.ZERO;
        return overview.servers().values().stream()
                .filter(server -> server.role().equals("non-voter")
                        && !server.known().readReplica()
                        && server.healthy()
                        && Duration.between(server.stableSince(), now).compareTo(needed) >= 0)
                .map(AutopilotOverview.Server::known)
                .toList();
    }

    /**
     * Returns the servers to remove because they are dead or unknown to gossip. A voter is removed only if the
     * working voters are a quorum without it, and never below the minimum quorum. Non-voters are always removed. A voter
     * that has not left gets time to restart; otherwise the cluster would report healthy while an operator waits for that
     * server, and the next restart would stop all writes.
     */
    static List<KnownServer> removals(AutopilotOverview overview, AutopilotConfig config, String self, Instant now) {
        if (!config.cleanupDeadServers()) {
            return List.of();
        }
        Quorum quorum = Quorum.of(overview.voters());
        List<KnownServer> removals = new ArrayList<>();
        List<AutopilotOverview.Server> dead = overview.servers().values().stream()
                .filter(server -> !server.role().equals("none") && isGone(server.known()))
                .filter(server -> !server.known().id().equals(self))
                .filter(server -> !mayBeRestarting(server, now))
                .sorted(Comparator.comparing(server -> server.known().name()))
                .toList();
        for (AutopilotOverview.Server server : dead) {
            if (server.isVoter()) {
                if (!quorum.isMetWithout(server.known().id(), overview.working())
                        || Long.compareUnsigned(quorum.voters().size() - 1L, config.minQuorum()) < 0) {
                    continue;
                }
                quorum = quorum.without(server.known().id());
            }
            removals.add(server.known());
        }
        return List.copyOf(removals);
    }

    /** Returns the other healthy, working voters if some voter is impaired. Otherwise Raft may choose any voter. */
    static List<String> successors(AutopilotOverview overview, String self) {
        return impaired(overview, self).isEmpty()
                ? List.of()
                : otherVoters(
                        overview,
                        self,
                        server -> server.healthy() && server.state().isWorking());
    }

    /** Returns the other voters that respond but are not working, which Raft cannot see. */
    static List<String> impaired(AutopilotOverview overview, String self) {
        return otherVoters(
                overview,
                self,
                server -> server.state() != VoterState.SILENT && !server.state().isWorking());
    }

    private static List<String> otherVoters(
            AutopilotOverview overview, String self, Predicate<AutopilotOverview.Server> condition) {
        return overview.servers().values().stream()
                .filter(server -> server.isVoter() && !server.known().id().equals(self))
                .filter(condition)
                .map(server -> server.known().id())
                .toList();
    }

    private static boolean mayBeRestarting(AutopilotOverview.Server server, Instant now) {
        return server.isVoter()
                && server.known().status() != MemberStatus.LEFT
                && Duration.between(server.stableSince(), now).compareTo(RESTART_GRACE_PERIOD) < 0;
    }

    private static boolean isGone(KnownServer server) {
        return server.isGone() || server.name().isEmpty();
    }
}
