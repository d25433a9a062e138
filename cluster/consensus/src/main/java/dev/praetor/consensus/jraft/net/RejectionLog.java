package dev.praetor.consensus.jraft.net;

import dev.praetor.base.go.GoAddress;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs rejected connections, at most once every ten seconds for each reason, and for a limited number of reasons. Thread-safe. */
final class RejectionLog {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private static final long LOG_INTERVAL_NANOS = 10_000_000_000L;
    private static final int MAX_REASONS = 100;

    private final Map<String, Long> lastLogged = new ConcurrentHashMap<>();

    /**
     * Logs a rejection.
     *
     * @param peer describes the peer as {@code from ID} or {@code to ID}; may be empty
     */
    void log(Channel channel, String peer, String reason) {
        log(
                peer.isEmpty() ? "a Raft connection" : "the Raft connection " + peer,
                channel.remoteAddress() instanceof InetSocketAddress address ? GoAddress.text(address) : "",
                reason);
    }

    private void log(String connection, String address, String reason) {
        if (isDue(connection, reason, System.nanoTime())) {
            LOG.atWarn().addKeyValue("address", address).log("rejected {}: {}", connection, reason);
        }
    }

    boolean isDue(String connection, String reason, long now) {
        lastLogged.values().removeIf(logged -> now - logged >= LOG_INTERVAL_NANOS);
        // A reason may quote a number from the peer, such as a frame's size.
        String line = connection + " " + reason.replaceAll("[0-9]+", "");
        return lastLogged.size() < MAX_REASONS && lastLogged.putIfAbsent(line, now) == null;
    }
}
