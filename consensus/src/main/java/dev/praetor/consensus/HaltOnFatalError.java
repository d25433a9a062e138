package dev.praetor.consensus;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the error and halts the process with {@link #EXIT_STATUS}. Shutdown hooks are skipped because they would wait
 * for the thread that failed. Acknowledged writes are already on disk.
 */
public final class HaltOnFatalError implements FatalErrorHandler {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    @Override
    public void fatal(String message, @Nullable Throwable cause) {
        LOG.error("stopping after a fatal error: {}", message, cause);
        Runtime.getRuntime().halt(EXIT_STATUS);
    }
}
