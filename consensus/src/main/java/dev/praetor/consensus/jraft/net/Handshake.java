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

    HandshakeResponse answer(HandshakeRequest greeting) {
        return new HandshakeResponse(
                refusal(greeting), HandshakeRequest.VERSION, cluster.claim(), datacenter, memberId);
    }

    private String refusal(HandshakeRequest greeting) {
        if (greeting.version() != HandshakeRequest.VERSION) {
            return otherVersion(greeting.version());
        }
        if (!greeting.to().equals(memberId)) {
            return "this is the server with the ID " + memberId + ", not " + greeting.to();
        }
        return refusal(greeting.datacenter(), greeting.cluster());
    }

    /** Returns the reason to reject the peer that sent this response, or an empty string to accept it. */
    String refusal(HandshakeResponse welcome, String expectedId) {
        if (!welcome.refusal().isEmpty()) {
            return "rejected by peer: " + welcome.refusal();
        }
        if (welcome.version() != HandshakeRequest.VERSION) {
            return otherVersion(welcome.version());
        }
        if (!welcome.id().equals(expectedId)) {
            return "it is the server with the ID " + welcome.id() + ", not " + expectedId;
        }
        return refusal(welcome.datacenter(), welcome.cluster());
    }

    private String refusal(String otherDatacenter, ClusterIdentity.Claim otherCluster) {
        if (!otherDatacenter.equals(datacenter)) {
            return "datacenter " + otherDatacenter + " is not " + datacenter;
        }
        if (!cluster.accepts(otherCluster)) {
            return "cluster " + otherCluster.name() + " is not " + cluster.name()
                    + ": the two were begun with other lists of servers; a server that is to change clusters needs an"
                    + " empty data directory";
        }
        return "";
    }

    private static String otherVersion(int version) {
        return "version " + version + " of the protocol between servers is not " + HandshakeRequest.VERSION;
    }
}
