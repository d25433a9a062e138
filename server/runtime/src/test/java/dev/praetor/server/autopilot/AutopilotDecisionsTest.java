package dev.praetor.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.consensus.Member;
import dev.praetor.consensus.RaftStats;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.model.request.RaftIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Server health, promotion and removal: semantics.md 14.5, http-api.md rows 121 and 122. */
class AutopilotDecisionsTest {

    private static final Instant START = Instant.ofEpochSecond(1_000_000);
    private static final ServerStats NEWEST = new ServerStats(Duration.ZERO, 5, 1_000, false);

    private final List<KnownServer> known = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private final Map<String, ServerStats> stats = new HashMap<>();
    private final Set<String> unresponsive = new HashSet<>();
    private Duration heartbeat = Duration.ZERO;
    private AutopilotConfig config = AutopilotConfig.DEFAULT;

    private void server(String id, boolean voter, MemberStatus status) {
        members.add(new Member(id, "10.0.0." + id + ":8300", voter));
        known(id, status);
        stats.put(id, new ServerStats(Duration.ofMillis(20), 5, 990, false));
    }

    private void known(String id, MemberStatus status) {
        known.add(new KnownServer(id, "s" + id, "10.0.0." + id + ":8300", status, "1.21.4", 3, false, "", false));
    }

    private void voters(int count) {
        for (int number = 1; number <= count; number++) {
            server(Integer.toString(number), true, MemberStatus.ALIVE);
        }
    }

    private void status(String id, MemberStatus status) {
        known.removeIf(server -> server.id().equals(id));
        known(id, status);
    }

    private AutopilotOverview assess(AutopilotOverview before, Instant now) {
        return new HealthAssessment(config, heartbeat, known, members, "1", NEWEST, stats, Map.of(), unresponsive)
                .evaluate(before, now);
    }

    private AutopilotOverview assess() {
        return assess(AutopilotOverview.NONE, START);
    }

    private static List<String> ids(List<KnownServer> servers) {
        return servers.stream().map(KnownServer::id).toList();
    }

    private List<String> removals() {
        return ids(AutopilotDecisions.removals(assess(), config, "1", START.plusSeconds(30)));
    }

    @Test
    void threeHealthyServersTolerateOneFailure() {
        voters(3);
        AutopilotOverview overview = assess();
        assertThat(overview.healthy()).isTrue();
        assertThat(overview.failureTolerance()).isEqualTo(1);
        assertThat(overview.voters()).containsExactly("1", "2", "3");
        assertThat(overview.servers().get("1").role()).isEqualTo("leader");
        assertThat(overview.servers().get("2").role()).isEqualTo("voter");
    }

    @Test
    void failedLateOrLaggingServerIsUnhealthy() {
        voters(5);
        status("2", MemberStatus.FAILED);
        stats.put("3", new ServerStats(Duration.ofMillis(201), 5, 1_000, false));
        stats.put("4", new ServerStats(Duration.ZERO, 5, 749, false));
        stats.put("5", new ServerStats(Duration.ZERO, 4, 1_000, false));
        AutopilotOverview overview = assess();
        assertThat(overview.healthy()).isFalse();
        assertThat(overview.failureTolerance()).isZero();
        assertThat(overview.servers().values().stream().filter(AutopilotOverview.Server::healthy))
                .extracting(server -> server.known().id())
                .containsExactly("1");
        stats.put("4", new ServerStats(Duration.ZERO, 6, 750, false));
        assertThat(assess().servers().get("4").healthy()).isTrue();
    }

    @Test
    void serverWithoutStatsOrLeaderContactIsUnhealthy() {
        voters(2);
        stats.remove("2");
        assertThat(assess().healthy()).isFalse();
        stats.put("2", ServerStats.of(new dev.praetor.model.operator.RaftStats("never", 5, 1_000)));
        assertThat(assess().healthy()).isFalse();
    }

    @Test
    void restartedFollowerIsUnhealthyUntilItHasAppliedItsLog() {
        voters(3);
        RaftStats hasLog = new RaftStats("Follower", 5, 1_000, 5, 1_000, 400, 0, 0, 0, 20);
        StorageReport storage = new StorageReport(false, 0, false, false, "", List.of(), "", false, false);

        stats.put("2", ServerStats.of(hasLog, storage, false, false));
        assertThat(assess().servers().get("2").stats().lastIndex()).isEqualTo(400);
        assertThat(assess().healthy()).isFalse();
        assertThat(assess().failureTolerance()).isZero();

        // Once it has caught up, a burst of writes that it has yet to apply does not count.
        stats.put("2", ServerStats.of(hasLog, storage, false, true));
        assertThat(assess().failureTolerance()).isEqualTo(1);
        assertThat(ServerStats.of(hasLog, storage, true, false).lastIndex()).isEqualTo(1_000);
    }

    @Test
    void unresponsiveServerIsUnhealthyDespiteEarlierStats() {
        voters(3);
        unresponsive.add("2");
        assertThat(assess().healthy()).isFalse();
        assertThat(assess().servers().get("2").healthy()).isFalse();
        assertThat(assess().failureTolerance()).isZero();
    }

    @Test
    void failedVoterGetsTimeToRestart() {
        voters(3);
        status("3", MemberStatus.FAILED);
        AutopilotOverview failed = assess();
        assertThat(AutopilotDecisions.removals(failed, config, "1", START.plusSeconds(29)))
                .isEmpty();
        assertThat(ids(AutopilotDecisions.removals(failed, config, "1", START.plusSeconds(30))))
                .containsExactly("3");
    }

    @Test
    void lastContactExcludesHeartbeatInterval() {
        voters(2);
        heartbeat = Duration.ofMillis(250);
        stats.put("2", new ServerStats(Duration.ofMillis(450), 5, 1_000, false));
        assertThat(assess().healthy()).isTrue();
        stats.put("2", new ServerStats(Duration.ofMillis(451), 5, 1_000, false));
        assertThat(assess().healthy()).isFalse();
    }

    @Test
    void stabilityCountsFromTheLastChange() {
        voters(2);
        AutopilotOverview first = assess();
        AutopilotOverview second = assess(first, START.plusSeconds(2));
        assertThat(second.servers().get("2").stableSince()).isEqualTo(START);
        stats.put("2", new ServerStats(Duration.ofSeconds(1), 5, 1_000, false));
        AutopilotOverview third = assess(second, START.plusSeconds(4));
        assertThat(third.servers().get("2").stableSince()).isEqualTo(START.plusSeconds(4));
        assertThat(third.since()).isEqualTo(START);
    }

    @Test
    void includesRaftPeerUnknownToGossip() {
        voters(3);
        known.removeIf(server -> server.id().equals("3"));
        AutopilotOverview.Server unknown = assess().servers().get("3");
        assertThat(unknown.known().address()).isEqualTo("10.0.0.3:8300");
        assertThat(unknown.healthy()).isFalse();
        assertThat(AutopilotDecisions.removals(assess(), config, "1", START.plusSeconds(29)))
                .isEmpty();
        assertThat(removals()).containsExactly("3");
    }

    @Test
    void omitsDepartedServersThatAreNotPeers() {
        voters(1);
        known("9", MemberStatus.LEFT);
        known("8", MemberStatus.ALIVE);
        assertThat(assess().servers().keySet()).containsExactlyInAnyOrder("1", "8");
        assertThat(assess().servers().get("8").role()).isEqualTo("none");
    }

    @Test
    void promotesServerOnceStable() {
        voters(3);
        AutopilotOverview before = assess();
        Instant joined = START.plusSeconds(60);
        server("4", false, MemberStatus.ALIVE);
        AutopilotOverview after = assess(before, joined);
        assertThat(AutopilotDecisions.promotions(after, config, joined.plusSeconds(9)))
                .isEmpty();
        assertThat(ids(AutopilotDecisions.promotions(after, config, joined.plusSeconds(10))))
                .containsExactly("4");
    }

    @Test
    void neverPromotesUnhealthyServer() {
        voters(3);
        server("4", false, MemberStatus.ALIVE);
        stats.put("4", new ServerStats(Duration.ZERO, 5, 10, false));
        assertThat(AutopilotDecisions.promotions(assess(), config, START.plusSeconds(600)))
                .isEmpty();
    }

    @Test
    void newLeaderPromotesHealthyServersImmediately() {
        voters(1);
        server("2", false, MemberStatus.ALIVE);
        AutopilotOverview overview = assess();
        assertThat(ids(AutopilotDecisions.promotions(overview, config, START.plusSeconds(2))))
                .containsExactly("2");
        assertThat(ids(AutopilotDecisions.promotions(overview, config, START.plusSeconds(11))))
                .containsExactly("2");
    }

    @Test
    void removesFailedServersWhileQuorumRemains() {
        voters(5);
        status("2", MemberStatus.FAILED);
        assertThat(removals()).containsExactly("2");
        status("3", MemberStatus.LEFT);
        assertThat(removals()).containsExactly("2", "3");
        status("4", MemberStatus.FAILED);
        assertThat(removals()).isEmpty();
    }

    @Test
    void slowVoterIsHealthyButNeitherRelievesAFailedOneNorSucceedsTheLeader() {
        voters(3);
        stats.put("2", new ServerStats(Duration.ZERO, 5, 1_000, true));
        assertThat(assess().healthy()).isTrue();
        assertThat(AutopilotDecisions.impaired(assess(), "1")).containsExactly("2");
        assertThat(AutopilotDecisions.successors(assess(), "1")).containsExactly("3");
        status("3", MemberStatus.FAILED);
        assertThat(removals()).isEmpty();
    }

    @Test
    void respectsMinQuorum() {
        voters(5);
        status("2", MemberStatus.FAILED);
        status("3", MemberStatus.FAILED);
        config = quorum(4);
        assertThat(removals()).containsExactly("2");
        config = quorum(5);
        assertThat(removals()).isEmpty();
    }

    @Test
    void alwaysRemovesFailedNonVoters() {
        voters(2);
        status("2", MemberStatus.FAILED);
        server("7", false, MemberStatus.FAILED);
        config = quorum(3);
        assertThat(removals()).containsExactly("7");
    }

    @Test
    void removesNothingWhenCleanupIsDisabled() {
        voters(5);
        status("2", MemberStatus.FAILED);
        config = settings(false, 0);
        assertThat(removals()).isEmpty();
    }

    private static AutopilotConfig quorum(long quorum) {
        return settings(true, quorum);
    }

    private static AutopilotConfig settings(boolean cleanup, long quorum) {
        AutopilotConfig defaults = AutopilotConfig.DEFAULT;
        return new AutopilotConfig(
                cleanup,
                defaults.lastContactThreshold(),
                defaults.maxTrailingLogs(),
                quorum,
                defaults.serverStabilizationTime(),
                "",
                false,
                "",
                new RaftIndex(0, 0));
    }
}
