package dev.praetor.server.autopilot;

import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.recovery.VoterState;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Autopilot's point-in-time view of all servers. Immutable.
 *
 * @param failureTolerance how many voters can fail at once without losing quorum
 * @param servers the servers by ID
 * @param leader the leader's ID, or empty if there is none
 * @param voters the voters' IDs: the leader first, then sorted by name
 * @param since when this process started polling; null before then
 */
public record AutopilotOverview(
        boolean healthy,
        int failureTolerance,
        SortedMap<String, Server> servers,
        String leader,
        List<String> voters,
        @Nullable Instant since) {

    /** The state before the first poll. */
    public static final AutopilotOverview NONE = new AutopilotOverview(false, 0, new TreeMap<>(), "", List.of(), null);

    /** Returns the IDs of the working servers. */
    List<String> working() {
        return servers.values().stream()
                .filter(server -> server.state().isWorking())
                .map(server -> server.known().id())
                .toList();
    }

    /** Returns whether any server that may vote is in a redundancy zone. */
    boolean hasZones() {
        return servers.values().stream()
                .anyMatch(server ->
                        !server.known().readReplica() && !server.known().zone().isEmpty());
    }

    /** Returns a server's purpose, in Consul Enterprise's terms. The first voter in a zone is that zone's voter. */
    public String nodeType(Server server) {
        KnownServer known = server.known();
        if (known.readReplica()) {
            return "read-replica";
        }
        if (known.zone().isEmpty()) {
            return "voter";
        }
        if (!server.isVoter()) {
            return "zone-standby";
        }
        List<String> earlier =
                voters.stream().takeWhile(id -> !id.equals(known.id())).toList();
        boolean isExtra = servers.values().stream()
                .map(Server::known)
                .anyMatch(other -> earlier.contains(other.id()) && other.zone().equals(known.zone()));
        return isExtra ? "zone-extra-voter" : "zone-voter";
    }

    /**
     * The state of one server.
     *
     * @param role {@code leader}, {@code voter}, {@code non-voter} or {@code none}
     * @param missingFeatures the features in use that it does not support
     * @param stableSince when its health last changed
     */
    public record Server(
            KnownServer known,
            String role,
            ServerStats stats,
            VoterState state,
            List<String> missingFeatures,
            boolean healthy,
            Instant stableSince) {

        /** Returns whether the server counts toward quorum. */
        public boolean isVoter() {
            return role.equals("leader") || role.equals("voter");
        }

        /** Returns whether the server is in the Raft configuration. */
        public boolean isPeer() {
            return !role.equals("none");
        }

        public boolean isLeader() {
            return role.equals("leader");
        }

        /** Returns whether clients may use the server. */
        public boolean isReady() {
            return healthy || isVoter() && known.status() == MemberStatus.ALIVE && missingFeatures.isEmpty();
        }
    }
}
