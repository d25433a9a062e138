package dev.praetor.agent.http;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.DnsKeys;
import dev.praetor.agent.config.key.HttpKeys;
import dev.praetor.agent.config.key.NetworkKeys;
import dev.praetor.base.socket.Subnet;
import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP API's settings, in the form that it uses for each request. {@link HttpKeys} describes them. Immutable.
 *
 * @param responseHeaders added to every response except redirects, profiles and parser 400s. Names are in Go's
 *     canonical form; framing headers and invalid names are dropped
 * @param allowWriteFrom the clients that may use methods other than GET, HEAD and OPTIONS; empty allows all
 * @param maxHeaderBytes the limit for the request line and headers
 * @param alwaysPretty whether JSON is always indented, as with {@code -dev}
 * @param defaultAclPolicy {@code allow} or {@code deny}, sent in every response
 * @param translateWanAddresses whether {@code X-Consul-Translate-Addresses} is sent
 * @param hosts what a browser may send in {@code Host}; {@code null} allows any
 * @param timeouts the time limits of new connections
 * @param maxBodyBytes the body size limit of endpoints without their own
 * @param maxStreamsPerClient the concurrent HTTP/2 requests of one address; not positive for no limit
 */
public record HttpSettings(
        List<Response.Header> responseHeaders,
        List<String> blockEndpoints,
        List<Subnet> allowWriteFrom,
        int maxHeaderBytes,
        boolean useCache,
        Duration discoveryMaxStale,
        long kvMaxValueSize,
        long txnMaxRequestLength,
        int maxConnectionsPerClient,
        Duration handshakeTimeout,
        boolean alwaysPretty,
        boolean unprintableFilter,
        String defaultAclPolicy,
        boolean translateWanAddresses,
        QueryTimes queryTimes,
        @Nullable Hosts hosts,
        HttpTimeouts timeouts,
        long maxBodyBytes,
        int maxStreamsPerClient) {

    public static final int DEFAULT_MAX_HEADER_BYTES = 1 << 20;

    /**
     * The rule of {@link SiteGuard} against DNS rebinding.
     *
     * @param domains allowed with their subdomains, besides this machine's names
     * @param everywhere whether it applies to all connections, not only to those from a loopback address
     * @param checksTokens whether the agent rejects an invalid token
     */
    public record Hosts(List<String> domains, boolean everywhere, boolean checksTokens) {}

    public HttpSettings {
        responseHeaders = ConfiguredHeaders.of(responseHeaders);
        blockEndpoints = List.copyOf(blockEndpoints);
        allowWriteFrom = List.copyOf(allowWriteFrom);
        maxHeaderBytes = maxHeaderBytes <= 0 ? DEFAULT_MAX_HEADER_BYTES : maxHeaderBytes;
        maxBodyBytes = maxBodyBytes <= 0 ? Settings.DEFAULTS.get(HttpKeys.MAX_REQUEST_BODY_SIZE) : maxBodyBytes;
        txnMaxRequestLength = Math.max(txnMaxRequestLength, kvMaxValueSize);
    }

    /** Returns the settings of an empty configuration. */
    public static HttpSettings defaults() {
        return of(Settings.DEFAULTS, false, true, QueryTimes.DEFAULT, null);
    }

    /**
     * Reads the settings.
     *
     * @param startup supplies the settings that are not reloadable
     */
    public static HttpSettings of(
            RuntimeConfig startup, RuntimeConfig current, boolean aclsEnabled, boolean allowByDefault) {
        boolean dev = startup.node().devMode();
        Hosts hosts = new Hosts(
                List.of(startup.node().name(), startup.get(DnsKeys.DOMAIN), startup.get(DnsKeys.ALT_DOMAIN)),
                dev,
                aclsEnabled);
        return of(current.settings(), dev, allowByDefault, current.queryTimes(), hosts);
    }

    private static HttpSettings of(
            Settings settings, boolean dev, boolean allowByDefault, QueryTimes queryTimes, @Nullable Hosts hosts) {
        return new HttpSettings(
                settings.get(HttpKeys.RESPONSE_HEADERS).entrySet().stream()
                        .map(each -> new Response.Header(each.getKey(), each.getValue()))
                        .toList(),
                settings.get(HttpKeys.BLOCK_ENDPOINTS),
                settings.get(HttpKeys.ALLOW_WRITE_HTTP_FROM).stream()
                        .map(Subnet::of)
                        .toList(),
                settings.get(HttpKeys.MAX_HEADER_BYTES),
                settings.get(HttpKeys.USE_CACHE),
                settings.get(HttpKeys.DISCOVERY_MAX_STALE),
                settings.get(HttpKeys.KV_MAX_VALUE_SIZE),
                settings.get(HttpKeys.TXN_MAX_REQ_LEN),
                settings.get(HttpKeys.MAX_CONNS_PER_CLIENT),
                settings.get(HttpKeys.HTTPS_HANDSHAKE_TIMEOUT),
                dev,
                !settings.get(HttpKeys.DISABLE_UNPRINTABLE_FILTER),
                allowByDefault ? "allow" : "deny",
                settings.get(NetworkKeys.TRANSLATE_WAN_ADDRS),
                queryTimes,
                hosts,
                new HttpTimeouts(
                        settings.get(HttpKeys.READ_HEADER_TIMEOUT),
                        settings.get(HttpKeys.READ_TIMEOUT),
                        settings.get(HttpKeys.WRITE_TIMEOUT),
                        settings.get(HttpKeys.IDLE_TIMEOUT)),
                settings.get(HttpKeys.MAX_REQUEST_BODY_SIZE),
                settings.get(HttpKeys.MAX_STREAMS_PER_CLIENT));
    }
}
