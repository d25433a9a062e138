package dev.praetor.agent.http;

import dev.praetor.base.socket.Subnet;
import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP API settings (config.md, {@code http_config}, {@code limits}). Immutable.
 *
 * @param responseHeaders {@code http_config.response_headers}, added to every response except redirects, profiles and
 *     parser 400s. Names are in Go's canonical form; framing headers and invalid names are dropped
 * @param blockEndpoints {@code http_config.block_endpoints}: path prefixes that return 403
 * @param allowWriteFrom {@code http_config.allow_write_http_from}: the clients that may use methods other than GET,
 *     HEAD and OPTIONS; empty allows all
 * @param maxHeaderBytes {@code http_config.max_header_bytes}: the limit for the request line and headers; 0 means 1 MB
 * @param useCache {@code http_config.use_cache}: whether {@code ?cached} is honored
 * @param discoveryMaxStale {@code http_config.discovery_max_stale}; zero disables it
 * @param kvMaxValueSize the maximum size of a KV value in bytes
 * @param txnMaxRequestLength the maximum size of a transaction body in bytes
 * @param maxConnectionsPerClient the connection limit per address; 0 for no limit
 * @param handshakeTimeout {@code limits.https_handshake_timeout}; zero for no limit
 * @param alwaysPretty whether JSON is always indented, as with {@code -dev}
 * @param unprintableFilter whether paths with unprintable characters are rejected
 * @param defaultAclPolicy {@code allow} or {@code deny}, sent in every response
 * @param translateWanAddresses whether {@code X-Consul-Translate-Addresses} is sent
 * @param queryTimes the wait times of blocking queries
 * @param hosts the domains, including subdomains, allowed in {@code Host} besides this machine's names; {@code null}
 *     allows any
 * @param timeouts the time limits of new connections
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
        @Nullable List<String> hosts,
        HttpTimeouts timeouts) {

    public static final int DEFAULT_MAX_HEADER_BYTES = 1 << 20;

    public HttpSettings {
        responseHeaders = ConfiguredHeaders.of(responseHeaders);
        blockEndpoints = List.copyOf(blockEndpoints);
        allowWriteFrom = List.copyOf(allowWriteFrom);
        hosts = hosts == null ? null : List.copyOf(hosts);
        maxHeaderBytes = maxHeaderBytes <= 0 ? DEFAULT_MAX_HEADER_BYTES : maxHeaderBytes;
        txnMaxRequestLength = Math.max(txnMaxRequestLength, kvMaxValueSize);
    }

    /** Consul's defaults. */
    public static HttpSettings defaults() {
        return new HttpSettings(
                List.of(),
                List.of(),
                List.of(),
                0,
                true,
                Duration.ZERO,
                512 * 1024,
                512 * 1024,
                200,
                Duration.ofSeconds(5),
                false,
                true,
                "allow",
                false,
                QueryTimes.DEFAULT,
                null,
                HttpTimeouts.NONE);
    }
}
