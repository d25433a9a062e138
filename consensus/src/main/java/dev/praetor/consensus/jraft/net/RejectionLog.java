package dev.praetor.consensus.jraft.net;

import dev.praetor.base.go.GoAddress;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs rejected connections, at most once every ten seconds for each reason. Thread-safe. */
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
        String line = connection + " " + reason;
        long now = System.nanoTime();
        Long last = lastLogged.get(line);
        if (last != null && now - last < LOG_INTERVAL_NANOS) {
            return;
        }
        if (lastLogged.size() >= MAX_REASONS) {
            lastLogged.clear();
        }
        lastLogged.put(line, now);
        LOG.atWarn().addKeyValue("address", address).log("rejected {}: {}", connection, reason);
    }
}
