package dev.praetor.rpc.port;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.rpc.CallOrigin;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs connections that exceed a limit. They come in thousands, so each reason is logged once a second. Thread-safe. */
final class Rejections {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.rpc");

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    @GuardedBy("this")
    private final Map<String, Long> loggedAt = new HashMap<>();

    /**
     * @param reason one of a few messages; it must not describe the client
     */
    void log(Channel channel, String reason) {
        if (isDue(reason)) {
            LOG.atError()
                    .addKeyValue("conn", CallOrigin.from(channel.remoteAddress()))
                    .log(reason);
        }
    }

    private synchronized boolean isDue(String reason) {
        long now = System.nanoTime();
        Long last = loggedAt.get(reason);
        if (last != null && now - last < INTERVAL.toNanos()) {
            return false;
        }
        loggedAt.put(reason, now);
        return true;
    }
}
