package dev.praetor.server.raft;

import dev.praetor.rpc.ServerAddress;
import java.util.List;

/**
 * Decides whether the servers in gossip may bootstrap a cluster ({@code bootstrap_expect}, config.md section 2). Pure.
 *
 * @param expect how many servers to wait for, at least 2
 * @param datacenter the local datacenter
 */
record ExpectedServers(int expect, String datacenter) {

    /**
     * A server in the pool.
     *
     * @param id its node ID
     * @param address the address of its server port
     * @param bootstrap whether it bootstraps a cluster alone
     * @param expect how many servers it waits for, or 0 if unset
     * @param eligible whether it is a Praetor server and so can be a Raft peer
     */
    record Candidate(String id, ServerAddress address, boolean bootstrap, int expect, boolean eligible) {}

    /** The result of the decision. */
    sealed interface Decision {}

    /** Some servers are still missing. */
    record Wait() implements Decision {}

    /** This server will never bootstrap a cluster. The reason is logged. */
    record Never(String reason) implements Decision {}

    /** A server has a conflicting configuration, which may still change. The reason is logged. */
    record Conflict(String reason) implements Decision {}

    /** These servers can bootstrap a cluster, unless one of them already belongs to one. */
    record Ready(List<Candidate> servers) implements Decision {}

    Decision decide(List<Candidate> servers) {
        List<Candidate> local = servers.stream()
                .filter(server -> server.address().datacenter().equals(datacenter))
                .toList();
        for (Candidate server : local) {
            String name = server.address().nodeName();
            if (!server.eligible()) {
                return new Conflict(
                        "Member " + name + " is a non-Praetor server in the same datacenter. Its Raft log is"
                                + " incompatible, so no cluster will be bootstrapped until it leaves.");
            }
            if (server.expect() != 0 && server.expect() != expect) {
                return new Conflict(
                        "Member " + name + " has a conflicting expect value. All nodes should expect the same number.");
            }
            if (server.bootstrap()) {
                return new Never("Member " + name + " has bootstrap mode. Expect disabled.");
            }
        }
        return local.size() < expect ? new Wait() : new Ready(local);
    }
}
