package dev.praetor.consensus.jraft.net;

import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import dev.praetor.model.recovery.ClusterIds;

/**
 * This member's identity, and the rules for accepting peers.
 *
 * @param memberId its node ID
 * @param datacenter its datacenter
 * @param cluster its cluster identity
 */
record Handshake(String memberId, String datacenter, ClusterIdentity cluster) {

    HandshakeRequest request(String to, Lane lane) {
        return new HandshakeRequest(HandshakeRequest.VERSION, lane, cluster.claim(), datacenter, memberId, to);
    }

    HandshakeResponse response(HandshakeRequest request) {
        return new HandshakeResponse(
                rejection(request), HandshakeRequest.VERSION, cluster.claim(), datacenter, memberId);
    }

    private String rejection(HandshakeRequest request) {
        if (request.version() != HandshakeRequest.VERSION) {
            return versionMismatch(request.version());
        }
        if (!request.to().equals(memberId)) {
            return "this server's ID is " + memberId + ", not " + request.to();
        }
        return rejection(request.datacenter(), request.cluster());
    }

    /** Returns the reason to reject the peer that sent this response, or an empty string to accept it. */
    String rejection(HandshakeResponse response, String expectedId) {
        if (!response.rejection().isEmpty()) {
            cluster.observe(response.cluster());
            return "rejected by peer: " + response.rejection();
        }
        if (response.version() != HandshakeRequest.VERSION) {
            return versionMismatch(response.version());
        }
        if (!response.id().equals(expectedId)) {
            return "the peer's ID is " + response.id() + ", not " + expectedId;
        }
        return rejection(response.datacenter(), response.cluster());
    }

    private String rejection(String otherDatacenter, ClusterIdentity.Claim otherCluster) {
        if (!otherDatacenter.equals(datacenter)) {
            return "datacenter " + otherDatacenter + " is not " + datacenter;
        }
        if (!cluster.accepts(otherCluster)) {
            if (ClusterIds.supersedes(otherCluster.name(), cluster.name())
                    || ClusterIds.supersedes(cluster.name(), otherCluster.name())) {
                return "cluster " + otherCluster.name() + " is not " + cluster.name()
                        + ": the cluster was recovered from lost quorum; see"
                        + " docs/operate/failures/split-cluster.md#when-a-lost-server-returns";
            }
            return "cluster " + otherCluster.name() + " is not " + cluster.name()
                    + ": they were bootstrapped with different server lists; a server that moves to another cluster"
                    + " needs an empty data directory";
        }
        return "";
    }

    private static String versionMismatch(int version) {
        return "version " + version + " of the Raft transport protocol is not the supported version "
                + HandshakeRequest.VERSION;
    }
}
