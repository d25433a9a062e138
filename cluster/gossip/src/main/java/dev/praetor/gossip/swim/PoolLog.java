package dev.praetor.gossip.swim;

import dev.praetor.base.go.GoAddress;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs with memberlist's prefix to the pool's logger. Thread-safe. */
final class PoolLog {

    private static final String PREFIX = "memberlist: ";

    private final Logger logger;

    PoolLog(String name) {
        logger = LoggerFactory.getLogger(name);
    }

    void error(String message) {
        logger.error("{}{}", PREFIX, message);
    }

    void warn(String message) {
        logger.warn("{}{}", PREFIX, message);
    }

    void info(String message) {
        logger.info("{}{}", PREFIX, message);
    }

    void debug(String message) {
        logger.debug("{}{}", PREFIX, message);
    }

    boolean isDebug() {
        return logger.isDebugEnabled();
    }

    /** Formats a sender for the end of a log message, as in {@code from=127.0.0.1:8301}. */
    static String from(InetSocketAddress address) {
        return "from=" + GoAddress.text(address);
    }
}
