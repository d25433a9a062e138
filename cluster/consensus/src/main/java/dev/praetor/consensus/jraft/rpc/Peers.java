package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;

/**
 * Maps members to JRaft peer IDs. JRaft requires an address and a port, but only Praetor's transport interprets them:
 * the address is the persistent node ID and the port is a constant.
 *
 * <p>Each member has two peer IDs: a voter ID, which also identifies its node, and a non-voter ID with a different
 * index after the port. This allows promotion and demotion in a single configuration change, which JRaft rejects if the
 * same ID is a voter in one configuration and a non-voter in the next.
 */
public final class Peers {

    private static final int PORT = 1;
    private static final int NON_VOTER = 1;

    private Peers() {}

    /** Returns the peer ID of a member's node, which is also its voter ID. */
    public static PeerId peer(String memberId) {
        return new PeerId(checked(memberId), PORT);
    }

    /** Returns a member's non-voter ID. */
    public static PeerId nonVoter(String memberId) {
        return new PeerId(checked(memberId), PORT, NON_VOTER);
    }

    private static String checked(String memberId) {
        if (memberId.isEmpty() || memberId.indexOf(':') >= 0 || memberId.indexOf(',') >= 0) {
            throw new IllegalArgumentException("not a node ID: '" + memberId + "'");
        }
        return memberId;
    }

    /** Returns the node's peer ID for a voter or non-voter ID. Any other string is returned unchanged. */
    static String node(String peer) {
        int port = peer.indexOf(':');
        int index = port < 0 ? -1 : peer.indexOf(':', port + 1);
        return index < 0 ? peer : peer.substring(0, index);
    }

    public static String memberId(PeerId peer) {
        return peer.getIp();
    }

    static String memberId(Endpoint endpoint) {
        return endpoint.getIp();
    }
}
