package dev.praetor.server.endpoint.praetor;

import dev.praetor.base.text.ShellWord;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.explain.Removal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a node or instance is listed, based on the state of the node's agent. Pure.
 *
 * @param instance {@code null} for the node itself
 * @param member the node's gossip member; {@code null} if there is none
 * @param hadAgent whether the catalog shows that the node had an agent
 * @param untilReaped the time until a failed agent is reaped
 */
record ListingExplainer(
        String datacenter,
        String node,
        @Nullable NodeService instance,
        @Nullable Member member,
        boolean hadAgent,
        Duration untilReaped) {

    /** The service that servers register for themselves. */
    private static final String SERVER_SERVICE = "consul";

    /** Returns the agent's gossip status, or an empty string if there is no agent. */
    String agent() {
        return member == null ? "" : member.status().text();
    }

    private boolean isAlive() {
        return member != null && member.status() == MemberStatus.ALIVE;
    }

    private boolean isFailed() {
        return member != null && member.status() == MemberStatus.FAILED;
    }

    private boolean isServerItself() {
        return instance != null
                && instance.service().equals(SERVER_SERVICE)
                && member != null
                && member.tag("role").equals(Pools.SERVER_ROLE);
    }

    String reason() {
        if (isAlive()) {
            return isServerItself()
                    ? "The server on node " + node + " is running, and servers register themselves."
                    : "The agent on node " + node
                            + " is alive. It re-registers anything that is missing from the catalog.";
        }
        if (isFailed()) {
            return "The agent on node " + node
                    + " is not responding. Its registrations stay in the catalog until the node is reaped.";
        }
        return member != null || hadAgent
                ? "The agent on node " + node + " has left. The servers will deregister the node in about a minute."
                : "It was registered directly in the catalog, without an agent, and stays there until a client"
                        + " deregisters it.";
    }

    Removal removal() {
        if (isAlive()) {
            return instance == null || isServerItself() ? stopAgent() : deregisterAtAgent(instance.id());
        }
        if (isFailed() && instance == null) {
            return new Removal(
                    Removal.FORCE_LEAVE,
                    "This marks the agent as left, which deregisters the node with its services and checks. A node"
                            + " from init or join is also revoked, and would have to join again.",
                    // The force-leave command reaches only the datacenter of the agent that receives it.
                    RemoveCommand.of(datacenter, node, ""));
        }
        return deregister();
    }

    private Removal stopAgent() {
        return new Removal(
                Removal.AGENT,
                "The agent on node " + node + " in datacenter " + datacenter
                        + " must leave the cluster. Run this command on that node.",
                "praetor leave");
    }

    private Removal deregisterAtAgent(String id) {
        if (member != null && PraetorTag.isSet(member)) {
            return new Removal(
                    Removal.AGENT,
                    "The agent on node " + node
                            + " will deregister the service. If the service is defined in a config file, remove it"
                            + " there too.",
                    RemoveCommand.of(datacenter, node, id));
        }
        return new Removal(
                Removal.AGENT,
                "The agent on node " + node
                        + " in datacenter " + datacenter
                        + " runs Consul, so run this command on that node. If the service is defined in a config file,"
                        + " remove it there too.",
                "consul services deregister -id=" + ShellWord.of(id));
    }

    private Removal deregister() {
        return new Removal(
                Removal.CATALOG,
                isFailed()
                        ? "This removes the service from the catalog, and from the agent if it returns within a day."
                        : "Deregistering it from the catalog is enough.",
                RemoveCommand.of(datacenter, node, instance == null ? "" : instance.id()));
    }
}
