package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.HttpKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.agent.config.key.NetworkKeys;
import dev.praetor.agent.config.key.NodeKeys;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.config.key.ServiceKeys;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.socket.Subnet;
import dev.praetor.model.catalog.Locality;
import dev.praetor.model.config.entry.ConfigEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Validates the merged settings and computes the derived values (config.md sections 2 to 10). The steps run in Consul's
 * order, so that a file with several errors reports the same one. Not thread-safe.
 */
final class ConfigBuilder {

    private final Settings settings;
    private final ConfigSources sources;
    private final HostAddresses host;
    private final PreviousIdentity previous;
    private final List<String> warnings;
    private final List<String> collected = new ArrayList<>();

    ConfigBuilder(
            Settings settings,
            ConfigSources sources,
            HostAddresses host,
            PreviousIdentity previous,
            List<String> warnings) {
        this.settings = settings;
        this.sources = sources;
        this.host = host;
        this.previous = previous;
        this.warnings = warnings;
    }

    RuntimeConfig build() throws ConfigException {
        AddressTemplate template = new AddressTemplate(host);
        CollectedRules rules = new CollectedRules(settings, collected);
        rules.checkServiceTtls();
        DefinitionRules definitions = new DefinitionRules(settings, collected);
        definitions.collect();
        NetworkConfig network = new NetworkBuilder(settings, host, previous, template, collected, warnings).build();
        RemoteAddresses remote = RemoteAddresses.of(settings, template, collected);
        checkRaftMultiplier();
        MeshRules.checkEarly(settings);
        List<ConfigEntry> bootstrapEntries =
                BootstrapEntryRules.read(settings.get(MeshKeys.BOOTSTRAP_ENTRIES), warnings);
        checkEarlyRules();
        rules.check();
        TelemetryRules.check(settings, warnings);
        if (!settings.get(NodeKeys.SERVER) && settings.getOrDefault(RpcKeys.ENABLE_STREAMING, false)) {
            warnings.add("rpc.enable_streaming = true has no effect when not running in server mode");
        }
        warnAboutAddresses(EnrollmentKeys.AUTO_ENCRYPT_IP_SAN, "AutoEncrypt.IPSAN");
        warnAboutAddresses(EnrollmentKeys.AUTO_CONFIG_IP_SANS, "auto_config.ip_sans");
        DeprecatedKeys.warnAboutUi(settings, warnings);
        NodeConfig node = node(network);
        TlsConfig tls = new TlsBuilder(settings, collected, warnings::add).build();
        TlsBuilder.checkGrpcPort(settings, tls);
        RuntimeConfig config = new RuntimeConfig(
                node,
                network,
                remote,
                UiConfig.of(settings),
                tls,
                bootstrapEntries,
                RequestLimits.of(settings),
                AutoReload.of(settings, sources, tls),
                settings,
                warnings,
                UnimplementedSettings.warnings(settings));
        new ValidationRules(settings, warnings).check(config);
        NetworkBuilder.checkConflicts(network);
        if (!collected.isEmpty()) {
            throw new ConfigException(Errors.list(collected));
        }
        warnAboutInsecureSettings(config);
        definitions.check();
        MeshRules.checkProvider(settings, config.node());
        RoleRules.check(config);
        return config;
    }

    private void checkRaftMultiplier() throws ConfigException {
        int multiplier = settings.get(ServerKeys.RAFT_MULTIPLIER);
        if (multiplier < 1 || multiplier > 10) {
            throw new ConfigException(
                    "performance.raft_multiplier cannot be " + multiplier + ". Must be between 1 and 10");
        }
    }

    /** Checks the rules that Consul checks while reading the settings, in the same order. */
    private void checkEarlyRules() throws ConfigException {
        checkAllowedCidrs(GossipKeys.SERF_LAN_ALLOWED_CIDRS);
        checkAllowedCidrs(GossipKeys.SERF_WAN_ALLOWED_CIDRS);
        TlsBuilder.checkLocations(settings);
        if (settings.get(RpcKeys.ENTRY_FETCH_MAX_BURST) <= 0) {
            throw new ConfigException("cache.entry_fetch_max_burst must be strictly positive, was: "
                    + settings.get(RpcKeys.ENTRY_FETCH_MAX_BURST));
        }
        double rate = settings.get(RpcKeys.ENTRY_FETCH_RATE);
        if (rate <= 0) {
            throw new ConfigException("cache.entry_fetch_rate must be strictly positive, was: " + (long) rate);
        }
        int protocol = settings.get(ServerKeys.RAFT_PROTOCOL);
        if (protocol != 3) {
            throw new ConfigException(
                    "raft_protocol version " + protocol + " is not supported by this version of Consul");
        }
    }

    private void checkAllowedCidrs(Key<List<String>> key) throws ConfigException {
        List<String> invalid = settings.get(key).stream()
                .filter(each -> Subnet.parse(each) == null)
                .map(each -> "invalid cidr: " + each)
                .toList();
        if (!invalid.isEmpty()) {
            throw new ConfigException(key + ": " + Errors.list(invalid));
        }
    }

    /** Warns about insecure settings. */
    private void warnAboutInsecureSettings(RuntimeConfig config) {
        if (settings.get(ServiceKeys.ENABLE_SCRIPT_CHECKS)
                && !settings.get(AclKeys.ENABLED)
                && settings.get(HttpKeys.ALLOW_WRITE_HTTP_FROM).isEmpty()) {
            warnings.add("using enable-script-checks without ACLs and without allow_write_http_from is DANGEROUS:"
                    + " anyone who can reach the HTTP API can run commands on this machine. Enable ACLs, or switch to"
                    + " enable_local_script_checks.");
        }
        if (settings.get(EnrollmentKeys.AUTO_ENCRYPT_ALLOW_TLS)
                && !config.tls().internalRpc().verifyIncoming()) {
            warnings.add("if auto_encrypt.allow_tls is turned on, set tls.internal_rpc.verify_incoming = true"
                    + " once every client agent has a certificate. Until then, this server accepts RPC connections"
                    + " without one.");
        }
    }

    /** Warns about invalid IP SANs, which are ignored. */
    private void warnAboutAddresses(Key<List<String>> key, String displayName) {
        for (String address : settings.get(key)) {
            if (!Ip.isValid(address)) {
                warnings.add("Cannot parse ip " + GoQuote.quote(address) + " from " + displayName);
            }
        }
    }

    private NodeConfig node(NetworkConfig network) {
        String datacenter = settings.get(NodeKeys.DATACENTER).toLowerCase(Locale.ROOT);
        String primary = settings.get(NodeKeys.PRIMARY_DATACENTER).toLowerCase(Locale.ROOT);
        int expect = settings.get(ServerKeys.BOOTSTRAP_EXPECT);
        boolean bootstrap = settings.get(ServerKeys.BOOTSTRAP);
        if (expect == 1) {
            warnings.add("BootstrapExpect is set to 1; this is the same as Bootstrap mode.");
            bootstrap = true;
            expect = 0;
        }
        String name = settings.get(NodeKeys.NODE_NAME).strip();
        if (name.isEmpty()) {
            name = sources.hostName();
        }
        return new NodeConfig(
                datacenter,
                primary.isEmpty() ? datacenter : primary,
                previous.nodeName(name, settings, network, warnings::add),
                settings.get(NodeKeys.NODE_ID).toLowerCase(Locale.ROOT),
                settings.get(NodeKeys.NODE_META),
                network.taggedAddresses(settings.get(NetworkKeys.TAGGED_ADDRESSES)),
                locality(),
                dataDirectory(),
                sources.devMode(),
                settings.get(NodeKeys.SERVER),
                bootstrap,
                expect);
    }

    private @Nullable Locality locality() {
        String region = settings.get(NodeKeys.LOCALITY_REGION);
        return region.isEmpty() ? null : new Locality(region, settings.get(NodeKeys.LOCALITY_ZONE));
    }

    private @Nullable Path dataDirectory() {
        String directory = settings.get(NodeKeys.DATA_DIR);
        return directory.isEmpty() ? null : Path.of(directory);
    }
}
