package dev.praetor.envoy.bootstrap;

import dev.praetor.envoy.common.Authority;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.AccessLogsConfig;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a bootstrap that do not come from the proxy's {@code Config}.
 *
 * @param cluster the name of Envoy's own cluster, which for a sidecar is the service
 * @param nodeName the proxy's node, or empty for the agent's own
 * @param adminLogPath the admin interface's access log, unless {@code accessLogs} are enabled
 * @param ready the address of a readiness listener
 */
public record BootstrapOptions(
        String proxyId,
        String cluster,
        String service,
        String datacenter,
        String nodeName,
        Agent agent,
        Authority admin,
        String adminLogPath,
        AccessLogsConfig accessLogs,
        @Nullable Authority ready,
        Prometheus prometheus,
        boolean omitDeprecatedTags) {

    /**
     * The agent's xDS endpoint.
     *
     * @param address an IP address or a Unix socket
     * @param caPem the CAs that sign its certificate; null for plaintext, and empty for TLS without verification
     */
    public record Agent(Message address, @Nullable String caPem, String token) {
        @Override
        public String toString() {
            return "Agent[" + address + "]";
        }
    }

    /**
     * The settings of the listener at {@code envoy_prometheus_bind_addr}.
     *
     * @param backendPort a local port that serves the metrics in place of Envoy, or 0
     * @param certificateFile empty for plaintext
     */
    public record Prometheus(
            String scrapePath, int backendPort, String caPem, String certificateFile, String keyFile) {}
}
