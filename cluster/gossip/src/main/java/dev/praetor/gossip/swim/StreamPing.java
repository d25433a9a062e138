package dev.praetor.gossip.swim;

import dev.praetor.base.go.GoDuration;
import dev.praetor.gossip.codec.Ack;
import dev.praetor.gossip.codec.Ping;
import java.time.Duration;
import java.util.function.Consumer;

/** Pings a node over TCP, as a fallback for networks that block UDP. Thread-safe. */
final class StreamPing {

    private final PoolContext context;
    private final Streams streams;

    StreamPing(PoolContext context, Streams streams) {
        this.context = context;
        this.streams = streams;
    }

    /**
     * Sends one ping.
     *
     * @param interval the probe interval
     * @param timeout the remainder of the probe interval
     * @param done called on the pool's thread with whether the node responded
     */
    void ping(NodeRecord node, Ping ping, Duration interval, Duration timeout, Consumer<Boolean> done) {
        String name = node.name;
        streams.call(name, node.address(), ping, timeout, response -> {
            boolean acked = response.message() instanceof Ack ack && ack.seqNo() == ping.seqNo();
            if (!acked && response.connected()) {
                String reason = response.reason();
                String timeoutPrefix =
                        reason.endsWith("i/o timeout") ? "timeout " + GoDuration.format(interval) + ": " : "";
                context.log.error("Failed fallback TCP ping: " + timeoutPrefix + reason);
            } else if (!acked && context.log.isDebug()) {
                context.log.debug("Failed fallback TCP ping: " + response.reason() + " to " + name);
            }
            done.accept(acked);
        });
    }
}
