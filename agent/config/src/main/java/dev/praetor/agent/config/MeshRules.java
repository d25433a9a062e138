package dev.praetor.agent.config;

import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import java.util.List;
import java.util.Map;

/** Checks settings of the service mesh as Consul does (config.md 10.1, connect). Pure. */
final class MeshRules {

    private MeshRules() {}

    /** Runs with the first validation rules. */
    static void checkEarly(Settings settings) throws ConfigException {
        if (settings.get(MeshKeys.WAN_FEDERATION) && !settings.get(MeshKeys.ENABLED)) {
            throw new ConfigException("'" + MeshKeys.WAN_FEDERATION + "=true' requires 'connect.enabled=true'");
        }
    }

    static void check(Settings settings, NodeConfig node, boolean server) throws ConfigException {
        boolean federation = settings.get(MeshKeys.WAN_FEDERATION);
        if (federation && !server) {
            throw new ConfigException("'" + MeshKeys.WAN_FEDERATION + " = true' requires 'server = true'");
        }
        if (federation && node.name().indexOf('/') >= 0) {
            throw new ConfigException(
                    "'" + MeshKeys.WAN_FEDERATION + " = true' requires that 'node_name' not contain '/' characters");
        }
        if (federation && !settings.get(GossipKeys.RETRY_JOIN_WAN).isEmpty()) {
            throw new ConfigException("'retry_join_wan' is incompatible with '" + MeshKeys.WAN_FEDERATION + " = true'");
        }
        if (settings.get(MeshKeys.PRIMARY_GATEWAYS).isEmpty()) {
            return;
        }
        if (!server) {
            throw new ConfigException("'primary_gateways' requires 'server = true'");
        }
        if (node.primaryDatacenter().equals(node.datacenter())) {
            throw new ConfigException("'primary_gateways' should only be configured in a secondary datacenter");
        }
    }

    /** Runs after the other mesh rules. */
    static void checkProvider(Settings settings, NodeConfig node) throws ConfigException {
        String provider = settings.get(MeshKeys.CA_PROVIDER);
        if (!List.of("", "consul", "vault", "aws-pca").contains(provider)) {
            throw new ConfigException(provider + " is not a valid CA provider");
        }
        Map<String, Object> vault = settings.get(MeshKeys.CA_CONFIG);
        if (!provider.equals("vault")) {
            checkLeafTtl(vault);
            return;
        }
        if (isBlank(vault, "token") && !vault.containsKey("auth_method")) {
            throw new ConfigException("must provide a Vault token or configure a Vault auth method");
        }
        if (isBlank(vault, "root_pki_path") && node.primaryDatacenter().equals(node.datacenter())) {
            throw new ConfigException("must provide a valid path to a root PKI backend");
        }
        if (isBlank(vault, "intermediate_pki_path")) {
            throw new ConfigException("must provide a valid path for the intermediate PKI backend");
        }
    }

    private static void checkLeafTtl(Map<String, Object> builtIn) throws ConfigException {
        if (builtIn.get("leaf_cert_ttl") instanceof String ttl) {
            try {
                GoDuration.parse(ttl);
            } catch (GoParseException e) {
                throw new ConfigException("error decoding config: 1 error(s) decoding:\n\n* error decoding"
                        + " 'LeafCertTTL': " + e.getMessage());
            }
        }
    }

    private static boolean isBlank(Map<String, Object> object, String key) {
        return !(object.get(key) instanceof String text) || text.isEmpty();
    }
}
