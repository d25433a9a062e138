package dev.praetor.client;

import java.util.List;

/**
 * The nodes of a datacenter.
 *
 * {@snippet lang = java :
 * for (Node node : client.nodes().list()) {
 *     System.out.println(node.name() + " is " + Health.of(client.nodes().checks(node.name())));
 * }
 * }
 *
 * <p>Thread-safe.
 */
public interface Nodes {
    /**
     * Returns the nodes in the catalog that the token may read.
     *
     * @return the nodes, sorted by name
     * @throws RefusedException if ACLs hide all nodes
     */
    List<Node> list();

    /**
     * Returns the checks of a node and of the instances on it.
     *
     * @param node the node name
     * @return the checks; empty if the node does not exist
     */
    List<CheckResult> checks(String node);

    /**
     * Puts a node into maintenance mode, which removes all of its instances from discovery. The token needs
     * {@code agent:read} and {@code node:write}.
     *
     * @param node the node name of one of the client's agents
     * @param reason the reason to show to operators; may be empty
     * @throws RefusedException if none of the client's agents runs on the node
     */
    void enableMaintenance(String node, String reason);

    /**
     * Takes a node out of maintenance mode.
     *
     * @param node the node name of one of the client's agents
     * @throws RefusedException if none of the client's agents runs on the node
     */
    void disableMaintenance(String node);
}
