package dev.praetor.cli.command.join;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.DnsKeys;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.NetworkKeys;
import dev.praetor.agent.config.key.NodeKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.config.key.TlsKeys;
import dev.praetor.agent.config.key.UiKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The settings in {@code cluster.json}, and the existing settings that conflict with them. Pure. */
final class ClusterSettings {

    static final int HTTPS_PORT = 8501;

    /** The {@code gossip_lan} block of an agent without gossip. */
    static final Map<String, Object> NO_GOSSIP = Map.of("enabled", false);

    /** Settings that {@code init} and {@code join} provide themselves, or that would replace what they provide. */
    private static final List<Key<String>> RESERVED = List.of(
            GossipKeys.ENCRYPT,
            EnrollmentKeys.DIRECTORY,
            AclKeys.AGENT_TOKEN,
            AclKeys.INITIAL_MANAGEMENT_TOKEN,
            TlsKeys.DEFAULTS.caFile,
            TlsKeys.DEFAULTS.caPath,
            TlsKeys.DEFAULTS.certFile,
            TlsKeys.DEFAULTS.keyFile,
            TlsKeys.INTERNAL_RPC.caFile,
            TlsKeys.INTERNAL_RPC.caPath,
            TlsKeys.INTERNAL_RPC.certFile,
            TlsKeys.INTERNAL_RPC.keyFile);

    private static final List<Key<Boolean>> MUST_BE_ON = List.of(
            AclKeys.ENABLED,
            GossipKeys.ENCRYPT_VERIFY_INCOMING,
            GossipKeys.ENCRYPT_VERIFY_OUTGOING,
            TlsKeys.DEFAULTS.verifyOutgoing,
            TlsKeys.INTERNAL_RPC.verifyIncoming,
            TlsKeys.INTERNAL_RPC.verifyOutgoing,
            TlsKeys.INTERNAL_RPC.verifyServerHostname);

    private static final List<Key<Boolean>> MUST_BE_OFF =
            List.of(ServerKeys.BOOTSTRAP, EnrollmentKeys.AUTO_ENCRYPT_TLS, EnrollmentKeys.AUTO_CONFIG_ENABLED);

    private ClusterSettings() {}

    /** Describes each existing setting that prevents a secure cluster. Secrets are not quoted. */
    static List<String> conflicts(RuntimeConfig existing, boolean server, String datacenter, String domain) {
        Settings settings = existing.settings();
        List<String> conflicts = new ArrayList<>();
        RESERVED.stream().filter(settings::has).forEach(key -> conflicts.add(key + " must not be set"));
        MUST_BE_ON.stream()
                .filter(key -> !settings.getOrDefault(key, true))
                .forEach(key -> conflicts.add(key + " must not be false"));
        MUST_BE_OFF.stream().filter(key -> settings.get(key)).forEach(key -> conflicts.add(key + " must not be true"));
        if (existing.node().bootstrapExpect() != 0) {
            conflicts.add("bootstrap_expect must not be set");
        }
        if (settings.get(ServerKeys.MIGRATE_FROM_CONSUL)) {
            conflicts.add("migration.from_consul must not be true, because a standby needs Consul's CA and gossip key;"
                    + " copy the configuration of a Consul server instead");
        }
        require(conflicts, NodeKeys.SERVER, String.valueOf(existing.node().server()), String.valueOf(server));
        require(conflicts, AclKeys.DEFAULT_POLICY, settings.getOrDefault(AclKeys.DEFAULT_POLICY, "deny"), "deny");
        require(conflicts, NodeKeys.DATACENTER, existing.node().datacenter(), datacenter);
        require(
                conflicts,
                NodeKeys.PRIMARY_DATACENTER,
                settings.getOrDefault(NodeKeys.PRIMARY_DATACENTER, datacenter),
                datacenter);
        require(conflicts, DnsKeys.DOMAIN, domain(existing), domain);
        if (httpsPort(existing) <= 0) {
            conflicts.add("ports.https is " + httpsPort(existing) + " but must be a port");
        }
        if (server) {
            addJoinRouteConflicts(existing, conflicts);
        }
        return conflicts;
    }

    /**
     * New machines reach a server over HTTPS at its advertised address, trust only the cluster CA and have no
     * certificate.
     */
    private static void addJoinRouteConflicts(RuntimeConfig existing, List<String> conflicts) {
        Settings settings = existing.settings();
        if (existing.tls().https().verifyIncoming()) {
            String key = settings.has(TlsKeys.HTTPS.verifyIncoming) ? "tls.https" : "tls.defaults";
            conflicts.add(key + ".verify_incoming must not be true, because joining machines have no certificate yet");
        }
        if (settings.has(TlsKeys.HTTPS.certFile)) {
            conflicts.add("tls.https.cert_file must not be set, because joining machines trust only the cluster CA");
        }
        NetworkConfig network = existing.network();
        if (settings.has(NetworkKeys.ADDRESSES_HTTPS) && !network.isReachable(network.https())) {
            conflicts.add("addresses.https must include " + network.advertise() + ", so that other machines can join");
        }
    }

    private static void require(List<String> conflicts, Key<?> key, String actual, String expected) {
        if (!actual.equals(expected)) {
            conflicts.add(key + " is " + actual + " but must be " + expected);
        }
    }

    static boolean gossips(RuntimeConfig config) {
        return config.get(GossipKeys.LAN_ENABLED);
    }

    static int httpsPort(RuntimeConfig config) {
        return config.network().ports().https();
    }

    /** Returns the DNS domain as certificates have it. */
    static String domain(RuntimeConfig config) {
        String domain = config.get(DnsKeys.DOMAIN);
        return domain.endsWith(".") ? domain.substring(0, domain.length() - 1) : domain;
    }

    /** Returns the settings that apply unless the directory has its own. */
    static Map<String, Object> defaults(boolean server, String dataDirectory) {
        return Map.of("server", server, "data_dir", dataDirectory, "ports", Map.of("https", (long) HTTPS_PORT));
    }

    /**
     * Returns the content of {@code cluster.json}. It repeats no setting that the directory has, so that the order of
     * the files does not matter.
     *
     * @param existing the directory's configuration over the {@link #defaults}
     */
    static Map<String, Object> render(
            RuntimeConfig existing, ConfigDirectory directory, String gossipKey, List<String> retryJoin) {
        Settings settings = existing.settings();
        Map<String, Object> root = new TreeMap<>();
        directory.flagSettings().forEach((key, value) -> root.put(key.name(), value));
        root.put("server", existing.node().server());
        root.put("datacenter", existing.node().datacenter());
        if (gossips(existing)) {
            root.put("encrypt", gossipKey);
        } else {
            root.put("gossip_lan", NO_GOSSIP);
        }
        root.put(
                "enrollment",
                Map.of("directory", directory.credentials().directory().toString()));
        root.put(
                "acl",
                settings.has(AclKeys.ENABLE_TOKEN_PERSISTENCE)
                        ? Map.of("enabled", true, "default_policy", "deny")
                        : Map.of("enabled", true, "default_policy", "deny", "enable_token_persistence", true));
        String certificate = directory.credentials().certificateFile().toString();
        root.put(
                "tls",
                Map.of(
                        "defaults",
                                Map.of(
                                        "ca_file",
                                        directory.caFile().toString(),
                                        "cert_file",
                                        certificate,
                                        "key_file",
                                        certificate),
                        "internal_rpc",
                                Map.of(
                                        "verify_incoming",
                                        true,
                                        "verify_outgoing",
                                        true,
                                        "verify_server_hostname",
                                        true)));
        if (!settings.has(UiKeys.ENABLED) && !existing.ui().isServed()) {
            root.put("ui_config", Map.of("enabled", true));
        }
        if (!retryJoin.isEmpty()) {
            root.put("retry_join", retryJoin);
        }
        if (!domain(existing).equals("consul")) {
            root.put("domain", domain(existing));
        }
        if (settings.get(NodeKeys.DATA_DIR).equals(directory.defaultDataDirectory())) {
            root.put("data_dir", directory.defaultDataDirectory());
        }
        GrpcSettings grpc = GrpcSettings.missingFrom(existing, GrpcSettings.hasDefaultHttp(existing));
        Map<String, Object> ports = new TreeMap<>(grpc.ports());
        Map<String, Object> addresses = new TreeMap<>(grpc.addresses());
        if (httpsPort(existing) == HTTPS_PORT) {
            ports.put("https", (long) HTTPS_PORT);
        }
        // Without gossip, HTTPS stays on client_addr, so that the agent listens only for its local applications.
        if (gossips(existing) && !settings.has(NetworkKeys.ADDRESSES_HTTPS)) {
            String bind =
                    directory.flagSettings().getOrDefault(NetworkKeys.BIND_ADDR, settings.get(NetworkKeys.BIND_ADDR));
            addresses.put("https", bind.equals("[::]") ? "::" : bind);
        }
        root.put("ports", ports);
        root.put("addresses", addresses);
        return root;
    }
}
