package dev.praetor.agent.config;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.catalog.Locality;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.protocol.settings.QueryTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the typed configuration from the merged settings, applying defaults and validation (config.md sections 2 to
 * 10). Not thread-safe.
 */
final class ConfigBuilder {

    private final Settings settings;
    private final ConfigSources sources;
    private final HostAddresses host;
    private final AddressTemplate template;
    private final List<String> warnings;
    private final List<String> collected = new ArrayList<>();
    private final boolean dev;
    private final boolean server;
    private List<ConfigEntry> bootstrapEntries = List.of();

    ConfigBuilder(Settings settings, ConfigSources sources, HostAddresses host, List<String> warnings) {
        this.settings = settings;
        this.sources = sources;
        this.host = host;
        this.template = new AddressTemplate(host);
        this.warnings = warnings;
        this.dev = sources.devMode();
        this.server = settings.flag("server", dev);
    }

    RuntimeConfig build() throws ConfigException {
        Map<String, Duration> serviceTtls = DnsBuilder.serviceTtls(settings, collected);
        DefinitionRules definitions = new DefinitionRules(settings, collected);
        definitions.collect();
        NetworkConfig network = new NetworkBuilder(settings, host, template, dev, server, collected, warnings).build();
        DnsConfig dns = new DnsBuilder(settings, template).build(serviceTtls);
        checkEarlyRules();
        new CollectedRules(settings, collected).check();
        TelemetryConfig telemetry = new TelemetryBuilder(settings, warnings).build();
        if (!server && settings.flag("rpc.enable_streaming", false)) {
            warnings.add("rpc.enable_streaming = true has no effect when not running in server mode");
        }
        warnAboutAddresses("auto_encrypt.ip_san", "AutoEncrypt.IPSAN");
        warnAboutAddresses("auto_config.ip_sans", "auto_config.ip_sans");
        DeprecatedKeys.warnAboutUi(settings, warnings);
        NodeConfig node = node(network);
        TlsConfig tls = new TlsBuilder(settings, collected).build();
        TlsBuilder.checkGrpcPort(settings, tls);
        RuntimeConfig config = new RuntimeConfig(
                node,
                network,
                new GossipBuilder(settings, template, dev).build(),
                http(),
                new UiBuilder(settings, dev).build(),
                dns,
                tls,
                new UnixSocketConfig(
                        settings.text("unix_sockets.user", ""),
                        settings.text("unix_sockets.group", ""),
                        settings.text("unix_sockets.mode", "")),
                checks(),
                consensus(),
                AclConfig.of(settings),
                logging(),
                syslog(),
                requestLimits(),
                new ShutdownConfig(
                        settings.flag("leave_on_terminate", !server), settings.flag("skip_leave_on_interrupt", server)),
                telemetry,
                settings.objects("services"),
                settings.objects("checks"),
                settings.objects("watches"),
                AutoReload.of(settings, sources, tls),
                settings,
                warnings,
                UnimplementedSettings.warnings(settings));
        new ValidationRules(settings, dev, server, warnings).check(config);
        NetworkBuilder.checkConflicts(network);
        if (!collected.isEmpty()) {
            throw new ConfigException(Errors.list(collected));
        }
        warnAboutInsecureSettings(config);
        definitions.check();
        MeshRules.checkProvider(settings, config.node());
        new RoleRules(settings, server).check(config);
        return config;
    }

    /** Checks the rules that Consul checks while reading the settings, in the same order. */
    private void checkEarlyRules() throws ConfigException {
        int multiplier = settings.integer("performance.raft_multiplier", 1);
        if (multiplier < 1 || multiplier > 10) {
            throw new ConfigException(
                    "performance.raft_multiplier cannot be " + multiplier + ". Must be between 1 and 10");
        }
        MeshRules.checkEarly(settings);
        bootstrapEntries = BootstrapEntryRules.read(settings.objects("config_entries.bootstrap"), warnings);
        checkAllowedCidrs("serf_lan_allowed_cidrs");
        checkAllowedCidrs("serf_wan_allowed_cidrs");
        TlsBuilder.checkLocations(settings);
        if (settings.has("cache.entry_fetch_max_burst") && settings.number("cache.entry_fetch_max_burst", 1) <= 0) {
            throw new ConfigException("cache.entry_fetch_max_burst must be strictly positive, was: "
                    + settings.number("cache.entry_fetch_max_burst", 1));
        }
        double rate = settings.decimal("cache.entry_fetch_rate", 1);
        if (rate <= 0) {
            throw new ConfigException("cache.entry_fetch_rate must be strictly positive, was: " + (long) rate);
        }
        int protocol = settings.integer("raft_protocol", 3);
        if (protocol != 3) {
            throw new ConfigException(
                    "raft_protocol version " + protocol + " is not supported by this version of Consul");
        }
    }

    private void checkAllowedCidrs(String key) throws ConfigException {
        List<String> invalid = settings.strings(key).stream()
                .filter(each -> !Cidr.isValid(each))
                .map(each -> "invalid cidr: " + each)
                .toList();
        if (!invalid.isEmpty()) {
            throw new ConfigException(key + ": " + Errors.list(invalid));
        }
    }

    /** Warns about insecure settings. */
    private void warnAboutInsecureSettings(RuntimeConfig config) {
        if (config.checkRules().scripts()
                && !config.acl().enabled()
                && config.http().allowWriteFrom().isEmpty()) {
            warnings.add("using enable-script-checks without ACLs and without allow_write_http_from is DANGEROUS, use"
                    + " enable-local-script-checks instead, see"
                    + " https://www.hashicorp.com/blog/protecting-consul-from-rce-risk-in-specific-configurations/");
        }
        if (settings.flag("auto_encrypt.allow_tls", false)
                && !config.tls().internalRpc().verifyIncoming()) {
            warnings.add("if auto_encrypt.allow_tls is turned on, tls.internal_rpc.verify_incoming should be enabled"
                    + " (either explicitly or via tls.defaults.verify_incoming). It is necessary to turn it off during"
                    + " a migration to TLS, but it should definitely be turned on afterwards.");
        }
    }

    /** Warns about invalid IP SANs, which are ignored. */
    private void warnAboutAddresses(String key, String displayName) {
        for (String address : settings.strings(key)) {
            if (!Ip.isValid(address)) {
                warnings.add("Cannot parse ip " + GoQuote.quote(address) + " from " + displayName);
            }
        }
    }

    private NodeConfig node(NetworkConfig network) {
        String datacenter = settings.text("datacenter", "dc1").toLowerCase(Locale.ROOT);
        String primary = settings.text("primary_datacenter", "").toLowerCase(Locale.ROOT);
        int expect = settings.integer("bootstrap_expect", 0);
        boolean bootstrap = settings.flag("bootstrap", false);
        if (expect == 1 && !bootstrap) {
            warnings.add("BootstrapExpect is set to 1; this is the same as Bootstrap mode.");
            bootstrap = true;
            expect = 0;
        }
        String name = settings.text("node_name", "").strip();
        if (name.isEmpty()) {
            name = sources.hostName();
        }
        return new NodeConfig(
                datacenter,
                primary.isEmpty() ? datacenter : primary,
                name,
                settings.text("node_id", "").toLowerCase(Locale.ROOT),
                !settings.flag("disable_host_node_id", true),
                settings.pairs("node_meta"),
                network.taggedAddresses(settings.pairs("tagged_addresses")),
                locality(),
                dataDirectory(),
                dev,
                server,
                bootstrap,
                expect);
    }

    private @Nullable Locality locality() {
        String region = settings.text("locality.region", "");
        return region.isEmpty() ? null : new Locality(region, settings.text("locality.zone", ""));
    }

    private @Nullable Path dataDirectory() {
        String directory = settings.text("data_dir", "");
        return directory.isEmpty() ? null : Path.of(directory);
    }

    private HttpConfig http() {
        return new HttpConfig(
                settings.pairs("http_config.response_headers"),
                settings.strings("http_config.block_endpoints"),
                settings.strings("http_config.allow_write_http_from"),
                settings.integer("http_config.max_header_bytes", 0),
                settings.flag("http_config.use_cache", true),
                settings.duration("discovery_max_stale", Duration.ZERO),
                new QueryTimes(
                        settings.duration("default_query_time", QueryTimes.DEFAULT.defaultWait()),
                        settings.duration("max_query_time", QueryTimes.DEFAULT.max())),
                settings.number("limits.kv_max_value_size", 524_288),
                settings.number("limits.txn_max_req_len", 524_288),
                settings.integer("limits.http_max_conns_per_client", 200),
                settings.duration("limits.https_handshake_timeout", Duration.ofSeconds(5)),
                !settings.flag("disable_http_unprintable_char_filter", false),
                settings.flag("translate_wan_addrs", false),
                settings.flag("enable_debug", dev));
    }

    private ChecksConfig checks() {
        return new ChecksConfig(
                settings.duration("check_update_interval", Duration.ofMinutes(5)),
                settings.integer("check_output_max_size", 4096),
                settings.flag("discard_check_output", false),
                settings.flag("enable_script_checks", false),
                settings.flag("enable_local_script_checks", false),
                Duration.ofMinutes(1),
                Duration.ofSeconds(30));
    }

    private ServerConfig consensus() {
        return new ServerConfig(
                settings.integer("performance.raft_multiplier", dev ? 1 : 5),
                // The log keeps the entries since the previous snapshot, so their distance sets the trailing entries.
                Math.max(settings.number("raft_snapshot_threshold", 16_384), settings.number("raft_trailing_logs", 0)),
                settings.duration("raft_snapshot_interval", Duration.ofSeconds(30)),
                autopilot(),
                settings.duration("session_ttl_min", Duration.ofSeconds(10)),
                settings.duration("performance.rpc_hold_timeout", Duration.ofSeconds(7)),
                settings.duration("limits.rpc_client_timeout", Duration.ofSeconds(60)),
                settings.duration("limits.rpc_handshake_timeout", Duration.ofSeconds(5)),
                settings.integer("limits.rpc_max_conns_per_client", 100),
                settings.duration("performance.leave_drain_time", Duration.ofSeconds(5)),
                settings.duration("server_rejoin_age_max", Duration.ofDays(7)),
                settings.flag("rpc.enable_streaming", true),
                bootstrapEntries);
    }

    private AutopilotConfig autopilot() {
        AutopilotConfig defaults = AutopilotConfig.DEFAULT;
        return new AutopilotConfig(
                settings.flag("autopilot.cleanup_dead_servers", defaults.cleanupDeadServers()),
                settings.duration("autopilot.last_contact_threshold", defaults.lastContactThreshold()),
                settings.number("autopilot.max_trailing_logs", defaults.maxTrailingLogs()),
                settings.number("autopilot.min_quorum", defaults.minQuorum()),
                settings.duration("autopilot.server_stabilization_time", defaults.serverStabilizationTime()),
                settings.text("autopilot.redundancy_zone_tag", ""),
                settings.flag("autopilot.disable_upgrade_migration", false),
                settings.text("autopilot.upgrade_version_tag", ""),
                defaults.raftIndex());
    }

    private LoggingConfig logging() {
        return new LoggingConfig(
                settings.text("log_level", dev ? "DEBUG" : "INFO"),
                settings.flag("log_json", false),
                settings.text("log_file", ""),
                settings.number("log_rotate_bytes", 0),
                settings.duration("log_rotate_duration", Duration.ZERO),
                settings.integer("log_rotate_max_files", 0),
                settings.text("pid_file", ""));
    }

    private SyslogSettings syslog() {
        return new SyslogSettings(
                settings.flag("enable_syslog", false),
                settings.text("syslog_facility", "LOCAL0").toUpperCase(Locale.ROOT),
                "consul");
    }

    private RequestLimits requestLimits() {
        return new RequestLimits(
                switch (settings.text("limits.request_limits.mode", "disabled")) {
                    case "permissive" -> RequestLimits.Mode.PERMISSIVE;
                    case "enforcing" -> RequestLimits.Mode.ENFORCING;
                    default -> RequestLimits.Mode.DISABLED;
                },
                rate("limits.request_limits.read_rate"),
                rate("limits.request_limits.write_rate"));
    }

    /** A negative rate means unlimited. */
    private double rate(String key) {
        double rate = settings.decimal(key, -1);
        return rate < 0 ? Double.POSITIVE_INFINITY : rate;
    }
}
