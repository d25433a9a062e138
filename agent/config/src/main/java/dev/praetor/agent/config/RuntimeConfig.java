package dev.praetor.agent.config;

import java.util.List;
import java.util.Map;

/**
 * The agent's validated, fully resolved configuration. Immutable.
 *
 * @param services service definitions in config file format
 * @param checks check definitions in config file format
 * @param watches watch definitions, with free-form parameters
 * @param settings all raw settings, including those without a typed field
 * @param warnings warnings to log, in order
 * @param unimplemented one message for each setting that is set but not implemented
 */
public record RuntimeConfig(
        NodeConfig node,
        NetworkConfig network,
        GossipConfig gossip,
        HttpConfig http,
        UiConfig ui,
        DnsConfig dns,
        TlsConfig tls,
        UnixSocketConfig unixSockets,
        ChecksConfig checkRules,
        ServerConfig consensus,
        AclConfig acl,
        LoggingConfig logging,
        SyslogSettings syslog,
        RequestLimits requestLimits,
        ShutdownConfig shutdown,
        TelemetryConfig telemetry,
        List<Map<String, Object>> services,
        List<Map<String, Object>> checks,
        List<Map<String, Object>> watches,
        AutoReload autoReload,
        Settings settings,
        List<String> warnings,
        List<String> unimplemented) {

    /** Returns a copy with another HTTP port. Unlike in a config file, 0 selects a free port. */
    public RuntimeConfig withHttpPort(int port) {
        return with(network.withHttpPort(port), settings);
    }

    /** Returns a copy with other raw settings, for those that have no typed field. */
    RuntimeConfig withSettings(Settings changed) {
        return with(network, changed);
    }

    private RuntimeConfig with(NetworkConfig network, Settings settings) {
        return new RuntimeConfig(
                node,
                network,
                gossip,
                http,
                ui,
                dns,
                tls,
                unixSockets,
                checkRules,
                consensus,
                acl,
                logging,
                syslog,
                requestLimits,
                shutdown,
                telemetry,
                services,
                checks,
                watches,
                autoReload,
                settings,
                warnings,
                unimplemented);
    }
}
