package dev.praetor.server.autopilot;

import dev.praetor.consensus.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.recovery.Quorum;
import dev.praetor.model.recovery.VoterState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates server health. Pure. A server is healthy if it is alive and responding, its last entry is from the latest
 * term, it heard from the leader recently, it is not too far behind (semantics.md 14.5), and it supports the features
 * in use. Consul has the same conditions, except for responding and features.
 *
 * @param config the autopilot configuration
 * @param heartbeat the heartbeat interval of an idle leader
 * @param knownServers this datacenter's servers according to gossip
 * @param members the Raft configuration
 * @param leader the leader's ID, or empty if there is none
 * @param newest the log position to compare others against; the leader's if this process is the leader
 * @param stats the latest stats from each server, by ID
 * @param missingFeatures the features in use that each server lacks, by ID
 * @param unresponsive the IDs of servers that did not respond to the last poll
 */
record HealthAssessment(
        AutopilotConfig config,
        Duration heartbeat,
        List<KnownServer> knownServers,
        List<Member> members,
        String leader,
        ServerStats newest,
        Map<String, ServerStats> stats,
        Map<String, List<String>> missingFeatures,
        Set<String> unresponsive) {

    /** Returns the current overview, given the previous one. */
    AutopilotOverview evaluate(AutopilotOverview previous, Instant now) {
        Map<String, Member> configured =
                members.stream().collect(Collectors.toMap(Member::id, Function.identity(), (first, second) -> first));
        SortedMap<String, AutopilotOverview.Server> servers = new TreeMap<>();
        for (KnownServer server : knownServers) {
            Member member = configured.remove(server.id());
            if (member != null || !server.isGone()) {
                servers.put(server.id(), assess(server, member, previous, now));
            }
        }
        for (Member member : configured.values()) {
            // Only a peer that gossip has never reported may still be starting.
            AutopilotOverview.Server before = previous.servers().get(member.id());
            boolean reaped = before != null && before.known().status() != MemberStatus.NONE;
            KnownServer unknown = KnownServer.unknownToGossip(member.id(), member.address(), reaped);
            servers.put(member.id(), assess(unknown, member, previous, now));
        }
        List<String> voters = voters(servers);
        List<String> healthyIds = servers.values().stream()
                .filter(AutopilotOverview.Server::healthy)
                .map(server -> server.known().id())
                .toList();
        boolean healthy = !servers.isEmpty() && servers.values().stream().allMatch(AutopilotOverview.Server::healthy);
        Instant since = previous.since();
        return new AutopilotOverview(
                healthy,
                Math.max(0, Quorum.of(voters).tolerance(healthyIds)),
                servers,
                leader,
                voters,
                since == null ? now : since);
    }

    private AutopilotOverview.Server assess(
            KnownServer server, @Nullable Member member, AutopilotOverview previous, Instant now) {
        ServerStats reported = stats.getOrDefault(server.id(), ServerStats.UNKNOWN);
        List<String> missing = missingFeatures.getOrDefault(server.id(), List.of());
        VoterState state = responds(server) ? VoterState.of(reported.toWire()) : VoterState.SILENT;
        boolean healthy = missing.isEmpty() && state.storesEntries() && keepsUp(reported);
        AutopilotOverview.Server before = previous.servers().get(server.id());
        Instant since = before != null && before.healthy() == healthy ? before.stableSince() : now;
        return new AutopilotOverview.Server(
                server, role(server.id(), member), reported, state, missing, healthy, since);
    }

    private String role(String id, @Nullable Member member) {
        if (member == null) {
            return "none";
        }
        if (id.equals(leader)) {
            return "leader";
        }
        return member.voter() ? "voter" : "non-voter";
    }

    private boolean responds(KnownServer server) {
        return server.status() == MemberStatus.ALIVE && !server.inOtherCluster() && !unresponsive.contains(server.id());
    }

    private boolean keepsUp(ServerStats reported) {
        return reported.lastContact().minus(heartbeat).compareTo(config.lastContactThreshold()) <= 0
                && reported.lastTerm() >= newest.lastTerm()
                && isCaughtUp(reported.lastIndex());
    }

    private boolean isCaughtUp(long index) {
        return Long.compareUnsigned(Math.max(0, newest.lastIndex() - index), config.maxTrailingLogs()) <= 0;
    }

    private static List<String> voters(SortedMap<String, AutopilotOverview.Server> servers) {
        return servers.values().stream()
                .filter(AutopilotOverview.Server::isVoter)
                .sorted(Comparator.comparing((AutopilotOverview.Server server) ->
                                !server.role().equals("leader"))
                        .thenComparing(server -> server.known().name()))
                .map(server -> server.known().id())
                .toList();
    }
}
