package dev.praetor.agent.config;

import dev.praetor.agent.definition.MetadataRules;
import java.util.Map;

/** Validates node metadata (config.md 10.1, node_meta). */
final class NodeMetaRules {

    private NodeMetaRules() {}

    static void check(Map<String, String> meta) throws ConfigException {
        String rejection = MetadataRules.violation(meta);
        if (rejection != null) {
            throw new ConfigException("node_meta invalid: " + rejection);
        }
    }
}
