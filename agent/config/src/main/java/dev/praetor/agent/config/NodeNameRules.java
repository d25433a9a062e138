package dev.praetor.agent.config;

import java.util.List;

/** Warns about names that are invalid in DNS or certificates (config.md 10.3). */
final class NodeNameRules {

    private static final int MAX_LABEL_LENGTH = 63;

    private NodeNameRules() {}

    static void warn(NodeConfig node, List<String> warnings) {
        if (node.datacenter().indexOf('_') >= 0) {
            warnings.add("Datacenter : \"" + node.datacenter() + "\" will not be PKI X.509 compatible."
                    + " Replace its underscores with hyphens.");
        }
        String name = node.name();
        if (name.length() > MAX_LABEL_LENGTH) {
            warnings.add("Node name \"" + name + "\" will not be discoverable via DNS. Shorten it to "
                    + MAX_LABEL_LENGTH + " bytes.");
        } else if (!name.matches("[A-Za-z0-9-]*")) {
            warnings.add("Node name \"" + name + "\" will not be discoverable via DNS."
                    + " Use only letters, digits and hyphens.");
        }
    }
}
