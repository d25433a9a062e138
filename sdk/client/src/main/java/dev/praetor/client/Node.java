package dev.praetor.client;

import java.util.Map;

/**
 * A node in the catalog.
 *
 * {@snippet lang = java :
 * for (Node node : client.nodes().list()) {
 *     System.out.println(node.name() + " at " + node.address());
 * }
 * }
 *
 * @param name the node name
 * @param address the IP address or host name
 * @param datacenter the datacenter name
 * @param meta the node metadata
 */
public record Node(String name, String address, String datacenter, Map<String, String> meta) {
    /** Creates a node with an immutable copy of the metadata. */
    public Node {
        meta = Map.copyOf(meta);
    }
}
