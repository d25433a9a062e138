package dev.praetor.rpc.port;

import java.time.Duration;

/**
 * Limits on clients of the server port.
 *
 * @param handshakeTimeout the time allowed to send the protocol byte, including TLS
 *     ({@code limits.rpc_handshake_timeout}); zero for no limit
 * @param connectionsPerClient the maximum connections per enrolled node, or otherwise per source address
 *     ({@code limits.rpc_max_conns_per_client}); zero or less for no limit
 */
public record PortLimits(Duration handshakeTimeout, int connectionsPerClient) {

    /** Consul's defaults. */
    public static final PortLimits DEFAULT = new PortLimits(Duration.ofSeconds(5), 100);
}
