package dev.praetor.rpc.yamux;

import java.time.Duration;

/**
 * The timeouts and limits of a session, measured on the session's clock.
 *
 * @param keepAlive the interval between keepalive pings while no data arrives
 * @param pingTimeout how long to wait for a ping response before ending the session
 * @param openTimeout how long to wait for a new stream's ACK before ending the session
 * @param closeTimeout how long to wait for the peer's FIN before resetting a closed stream
 * @param stallTimeout how long to wait for a window update or the rest of a message before resetting a stream
 * @param backlog the limit on locally opened streams that are not yet acknowledged
 * @param maxStreams the limit on concurrent streams; further inbound streams are reset
 */
public record YamuxSettings(
        Duration keepAlive,
        Duration pingTimeout,
        Duration openTimeout,
        Duration closeTimeout,
        Duration stallTimeout,
        int backlog,
        int maxStreams) {

    /**
     * Consul's values (wire-rpc.md section 2), plus Praetor's own limits of 30 s for a stalled stream and 16,384
     * streams.
     */
    public static final YamuxSettings DEFAULT = new YamuxSettings(
            Duration.ofSeconds(30),
            Duration.ofSeconds(10),
            Duration.ofSeconds(75),
            Duration.ofMinutes(5),
            Duration.ofSeconds(30),
            256,
            16_384);
}
