package dev.praetor.consensus.jraft.net;

import dev.praetor.consensus.jraft.rpc.ClusterIdentity;

/**
 * This member's identity, and the rules for accepting peers.
 *
 * @param memberId its node ID
 * @param datacenter its datacenter
 * @param cluster its cluster identity
 */
record Handshake(String memberId, String datacenter, ClusterIdentity cluster) {

    HandshakeRequest greeting(String to, Lane lane) {
        return new HandshakeRequest(HandshakeRequest.VERSION, lane, cluster.claim(), datacenter, memberId, to);
    }

    HandshakeResponse response(HandshakeRequest greeting) {
        return new HandshakeResponse(
                rejection(greeting), HandshakeRequest.VERSION, cluster.claim(), datacenter, memberId);
    }

    private String rejection(HandshakeRequest greeting) {
        if (greeting.version() != HandshakeRequest.VERSION) {
            return otherVersion(greeting.version());
        }
        if (!greeting.to().equals(memberId)) {
            return "this server's ID is " + memberId + ", not " + greeting.to();
        }
        return rejection(greeting.datacenter(), greeting.cluster());
    }

    /** Returns the reason to reject the peer that sent this response, or an empty string to accept it. */
    String rejection(HandshakeResponse welcome, String expectedId) {
        if (!welcome.rejection().isEmpty()) {
            return "rejected by peer: " + welcome.rejection();
        }
        if (welcome.version() != HandshakeRequest.VERSION) {
            return otherVersion(welcome.version());
        }
        if (!welcome.id().equals(expectedId)) {
            return "the peer's ID is " + welcome.id() + ", not " + expectedId;
        }
        return rejection(welcome.datacenter(), welcome.cluster());
    }

    private String rejection(String otherDatacenter, ClusterIdentity.Claim otherCluster) {
        if (!otherDatacenter.equals(datacenter)) {
            return "datacenter " + otherDatacenter + " is not " + datacenter;
        }
        if (!cluster.accepts(otherCluster)) {
            return "cluster " + otherCluster.name() + " is not " + cluster.name()
                    + ": they were bootstrapped with different server lists; a server that moves to another cluster"
                    + " needs an empty data directory";
        }
        return "";
    }

    private static String otherVersion(int version) {
        return "version " + version + " of the Raft transport protocol is not the supported version "
                + HandshakeRequest.VERSION;
    }
}
