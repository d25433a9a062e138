package dev.praetor.agent.config;

import dev.praetor.agent.config.key.DnsKeys;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.IgnoredKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.NodeKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.config.key.ServiceKeys;
import dev.praetor.agent.config.key.TelemetryKeys;
import dev.praetor.agent.definition.MetadataRules;
import dev.praetor.base.go.GoBase64;
import dev.praetor.base.go.GoQuote;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Rules across settings. Only the first violation is reported, in the order in which Consul checks (config.md 10.1).
 * Used by one thread.
 */
final class ValidationRules {

    private final Settings settings;
    private final List<String> warnings;

    ValidationRules(Settings settings, List<String> warnings) {
        this.settings = settings;
        this.warnings = warnings;
    }

    void check(RuntimeConfig config) throws ConfigException {
        NodeConfig node = config.node();
        NodeNameRules.warn(node, warnings);
        checkName(NodeKeys.DATACENTER, node.datacenter());
        String directory = settings.get(NodeKeys.DATA_DIR);
        if (directory.isEmpty() && !node.devMode()) {
            throw new ConfigException("data_dir cannot be empty");
        }
        UiRules.check(config.ui());
        if (!directory.isEmpty()) {
            checkDataDirectory(directory);
        }
        checkLocality();
        if (!settings.get(IgnoredKeys.SEGMENT).isEmpty()
                || !settings.get(IgnoredKeys.SEGMENTS).isEmpty()) {
            throw new ConfigException("Network segments are not supported in this version of Consul");
        }
        checkDns(config, node);
        BootstrapRules.check(settings, node, warnings);
        if (config.get(ServiceKeys.CHECK_OUTPUT_MAX_SIZE) < 1) {
            throw new ConfigException(
                    "check_output_max_size must be positive. To store no output, set" + " discard_check_output = true");
        }
        checkNotNegative(ServerKeys.MAX_TRAILING_LOGS);
        checkName(NodeKeys.PRIMARY_DATACENTER, node.primaryDatacenter());
        if (config.ui().enabled() && !node.devMode() && !config.ui().directory().isEmpty()) {
            throw new ConfigException(UiRules.BOTH);
        }
        checkNotNegative(DnsKeys.UDP_ANSWER_LIMIT);
        checkNotNegative(DnsKeys.A_RECORD_LIMIT);
        checkNotNegative(TelemetryKeys.CERTIFICATE_WARNING_DAYS);
        checkNotNegative(TelemetryKeys.CERTIFICATE_CRITICAL_DAYS);
        String invalidMeta = MetadataRules.violation(node.meta());
        if (invalidMeta != null) {
            throw new ConfigException("node_meta invalid: " + invalidMeta);
        }
        GoBase64.Decoded key = GoBase64.decode(settings.get(GossipKeys.ENCRYPT));
        if (!key.error().isEmpty()) {
            throw new ConfigException("encrypt has invalid key: " + key.error());
        }
        MeshRules.check(settings, node, config.remote());
        MeshRules.checkVirtualIpRanges(settings);
        AgentlessConfig.validate(config, warnings::add);
        AuditConfig.of(settings);
        if (node.server()) {
            CleanupConfig.validate(settings);
            HeartbeatConfig.validate(settings);
            KeyRuleConfig.validate(settings);
            checkLogStore();
            HistoryConfig.validate(settings);
            ClusterValues.checkSize(settings);
        }
    }

    private static void checkName(Key<?> key, String value) throws ConfigException {
        if (value.isEmpty()) {
            throw new ConfigException(key + " cannot be empty");
        }
        if (!value.matches("[a-z0-9_-]+")) {
            throw new ConfigException(key + " can only contain lowercase alphanumeric, - or _ characters. received: "
                    + GoQuote.quote(value));
        }
    }

    private static void checkDataDirectory(String directory) throws ConfigException {
        Path path = Path.of(directory);
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw new ConfigException("data_dir " + GoQuote.quote(directory) + " is not a directory");
        }
        Path parent = path.toAbsolutePath();
        while (!Files.exists(parent) && parent.getParent() != null) {
            parent = parent.getParent();
        }
        if (!Files.isDirectory(parent)) {
            throw new ConfigException("Error getting info on data_dir: stat " + directory + ": not a directory");
        }
    }

    private void checkLocality() throws ConfigException {
        if (settings.get(NodeKeys.LOCALITY_REGION).isEmpty()
                && !settings.get(NodeKeys.LOCALITY_ZONE).isEmpty()) {
            throw new ConfigException("locality is invalid: zone cannot be set without region");
        }
    }

    private static void checkDns(RuntimeConfig config, NodeConfig node) throws ConfigException {
        if (config.network().dns().stream().anyMatch(each -> each.startsWith("unix://"))) {
            throw new ConfigException("DNS address cannot be a unix socket");
        }
        if (config.remote().recursors().stream().anyMatch(Ip::isAny)) {
            throw new ConfigException("DNS recursor address cannot be 0.0.0.0, :: or [::]");
        }
        // An alternate domain that starts with one of these labels would shadow other names.
        List<String> reserved = List.of("service", "connect", "node", "query", "addr", node.datacenter());
        if (reserved.stream().anyMatch(label -> config.get(DnsKeys.ALT_DOMAIN).startsWith(label + "."))) {
            throw new ConfigException("alt_domain cannot start with {" + String.join(",", reserved) + "}");
        }
    }

    private void checkNotNegative(Key<? extends Number> key) throws ConfigException {
        long value = settings.get(key).longValue();
        if (value < 0) {
            throw new ConfigException(key + " cannot be " + value + ". Must be greater than or equal to zero");
        }
    }

    private void checkLogStore() throws ConfigException {
        String backend = settings.get(IgnoredKeys.LOGSTORE_BACKEND);
        if (!List.of("", "default", "boltdb", "wal").contains(backend)) {
            throw new ConfigException("raft_logstore.backend must be one of 'boltdb' or 'wal'");
        }
        long megabytes = settings.get(IgnoredKeys.WAL_SEGMENT_SIZE_MB);
        if (megabytes < 1) {
            throw new ConfigException("raft_logstore.wal.segment_size_mb cannot be less than 1MB");
        }
        if (megabytes > 1024) {
            throw new ConfigException("raft_logstore.wal.segment_size_mb cannot be greater than 1024 (1GiB)");
        }
    }
}
