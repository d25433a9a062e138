package dev.praetor.server.autopilot;

import dev.praetor.gossip.MemberStatus;

/**
 * A point-in-time view of a server from gossip and the catalog.
 *
 * @param id the node ID
 * @param name the node name
 * @param address the server port as {@code ip:port}
 * @param status the gossip status; {@link MemberStatus#NONE} if the server is only in the Raft configuration
 * @param version the release it reports
 * @param raftVersion its Raft protocol version
 * @param readReplica whether it is configured never to vote
 * @param zone its redundancy zone; empty if it has none or zones are disabled
 * @param inOtherCluster whether it belongs to a different Raft cluster than this server
 */
public record KnownServer(
        String id,
        String name,
        String address,
        MemberStatus status,
        String version,
        int raftVersion,
        boolean readReplica,
        String zone,
        boolean inOtherCluster) {

    /** Returns a Raft peer that is unknown to gossip. One that was reaped or pruned counts as left. */
    static KnownServer unknownToGossip(String id, String address, boolean reaped) {
        return new KnownServer(
                id, "", address, reaped ? MemberStatus.LEFT : MemberStatus.NONE, "", 0, false, "", false);
    }

    /** Returns whether gossip reports the server as failed or left. */
    boolean isGone() {
        return status == MemberStatus.FAILED || status == MemberStatus.LEFT;
    }
}
