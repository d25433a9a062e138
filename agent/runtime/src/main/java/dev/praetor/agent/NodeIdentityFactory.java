package dev.praetor.agent;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.base.Version;
import java.util.Map;
import java.util.TreeMap;

/** Builds the node's catalog identity from the configuration. Pure. */
final class NodeIdentityFactory {

    private NodeIdentityFactory() {}

    /**
     * @param config the startup configuration; only the metadata is reloadable
     * @param metadata the current node metadata
     */
    static NodeIdentity from(RuntimeConfig config, String nodeId, Map<String, String> metadata) {
        return new NodeIdentity(
                nodeId,
                config.node().name(),
                config.node().datacenter(),
                config.network().advertise(),
                config.node().taggedAddresses(),
                withRelease(metadata),
                config.node().locality());
    }

    /** Adds the built-in keys to the configured metadata. */
    private static Map<String, String> withRelease(Map<String, String> metadata) {
        Map<String, String> all = new TreeMap<>(metadata);
        all.put("consul-network-segment", "");
        all.put("consul-version", Version.RELEASE);
        return all;
    }
}
