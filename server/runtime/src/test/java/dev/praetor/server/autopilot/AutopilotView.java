package dev.praetor.server.autopilot;

import dev.praetor.consensus.Member;
import dev.praetor.consensus.RaftStats;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.recovery.StorageReport;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs autopilot's decisions for the tests of other packages.
 *
 * @param reports by ID; a voter without one has been down for a minute
 */
public record AutopilotView(List<String> voters, String leader, Map<String, StorageReport> reports) {
    private static final Instant NOW = Instant.EPOCH.plusSeconds(60);
    private static final RaftStats LOG = new RaftStats("", 1, 1, 1, 1, 1, 0, 0, 0, 0);

    public List<String> removals() {
        return AutopilotDecisions.removals(overview(""), AutopilotConfig.DEFAULT, leader, NOW).stream()
                .map(KnownServer::id)
                .toList();
    }

    /** Returns whether a voter is demoted after it was configured as a read replica. */
    public boolean demotes(String id) {
        return VoterPolicy.next(overview(id), AutopilotConfig.DEFAULT, NOW) != null;
    }

    public List<String> working() {
        return overview("").working();
    }

    private AutopilotOverview overview(String readReplica) {
        Map<String, ServerStats> stats = new HashMap<>();
        reports.forEach((id, report) -> stats.put(
                id,
                ServerStats.of(
                        ServerStats.of(LOG, report, id.equals(leader), true).toWire())));
        return new HealthAssessment(
                        AutopilotConfig.DEFAULT,
                        Duration.ZERO,
                        voters.stream()
                                .map(id -> known(id, id.equals(readReplica)))
                                .toList(),
                        voters.stream().map(id -> new Member(id, id, true)).toList(),
                        leader,
                        new ServerStats(Duration.ZERO, 1, 1, false),
                        stats,
                        Map.of(),
                        Set.of())
                .evaluate(AutopilotOverview.NONE, Instant.EPOCH);
    }

    private KnownServer known(String id, boolean readReplica) {
        MemberStatus status = reports.containsKey(id) ? MemberStatus.ALIVE : MemberStatus.FAILED;
        return new KnownServer(id, id, id, status, "", 3, readReplica, "", false);
    }
}
