package dev.praetor.agent;

import dev.praetor.agent.config.HttpConfig;
import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.HttpKeys;
import dev.praetor.agent.http.HttpSettings;
import dev.praetor.agent.http.HttpTimeouts;
import dev.praetor.agent.http.Response;
import dev.praetor.base.socket.Subnet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the HTTP server settings from the configuration. Pure. */
final class HttpSettingsFactory {

    private HttpSettingsFactory() {}

    static HttpSettings from(RuntimeConfig config) {
        return from(config, config);
    }

    /**
     * The settings after a reload. The ACL policy and the listeners only change at a restart, so they come from the
     * startup configuration.
     */
    static HttpSettings from(RuntimeConfig config, RuntimeConfig reloaded) {
        HttpConfig http = reloaded.http();
        return new HttpSettings(
                http.responseHeaders().entrySet().stream()
                        .map(each -> new Response.Header(each.getKey(), each.getValue()))
                        .toList(),
                http.blockEndpoints(),
                http.allowWriteFrom().stream().map(Subnet::of).toList(),
                http.maxHeaderBytes(),
                http.useCache(),
                http.discoveryMaxStale(),
                http.kvMaxValueSize(),
                http.txnMaxRequestLength(),
                http.maxConnectionsPerClient(),
                http.httpsHandshakeTimeout(),
                config.node().devMode(),
                http.unprintableFilter(),
                config.acl().allowByDefault() ? "allow" : "deny",
                http.translateWanAddresses(),
                http.queryTimes(),
                hosts(config),
                timeouts(reloaded.settings()));
    }

    private static HttpTimeouts timeouts(Settings settings) {
        return new HttpTimeouts(
                settings.get(HttpKeys.READ_HEADER_TIMEOUT),
                settings.get(HttpKeys.READ_TIMEOUT),
                settings.get(HttpKeys.WRITE_TIMEOUT),
                settings.get(HttpKeys.IDLE_TIMEOUT));
    }

    /** Returns the allowed host names of a dev agent that listens only on loopback, or {@code null} to allow any. */
    private static @Nullable List<String> hosts(RuntimeConfig config) {
        return config.node().devMode() && isOnLoopbackOnly(config.network())
                ? List.of(
                        config.node().name(),
                        config.dns().domain(),
                        config.dns().altDomain())
                : null;
    }

    private static boolean isOnLoopbackOnly(NetworkConfig network) {
        return Stream.concat(network.http().stream(), network.https().stream())
                .allMatch(
                        address -> address.startsWith("unix:") || address.startsWith("127.") || address.equals("::1"));
    }
}
