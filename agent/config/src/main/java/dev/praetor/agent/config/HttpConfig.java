package dev.praetor.agent.config;

import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * HTTP API settings (config.md section 3). The listen addresses are in {@link NetworkConfig}. {@code http_config} is
 * reloadable.
 *
 * @param responseHeaders headers added to every response, with their names as configured
 * @param blockEndpoints path prefixes, starting with {@code /v1/}, that return 403
 * @param allowWriteFrom the CIDR ranges allowed to write; empty for all
 * @param maxHeaderBytes 0 for 1 MB
 * @param useCache whether {@code ?cached} is allowed
 * @param discoveryMaxStale the maximum age of stale results; 0 to disable
 * @param queryTimes the wait times of blocking queries
 * @param kvMaxValueSize in bytes
 * @param txnMaxRequestLength in bytes
 * @param maxConnectionsPerClient 0 for no limit
 * @param unprintableFilter whether to reject paths with unprintable characters
 * @param enableDebug whether the profiling endpoints are enabled; by default only in dev mode
 */
public record HttpConfig(
        Map<String, String> responseHeaders,
        List<String> blockEndpoints,
        List<String> allowWriteFrom,
        int maxHeaderBytes,
        boolean useCache,
        Duration discoveryMaxStale,
        QueryTimes queryTimes,
        long kvMaxValueSize,
        long txnMaxRequestLength,
        int maxConnectionsPerClient,
        Duration httpsHandshakeTimeout,
        boolean unprintableFilter,
        boolean translateWanAddresses,
        boolean enableDebug) {}
