package dev.praetor.consensus;

import org.jspecify.annotations.Nullable;

/**
 * Handles errors from which a member cannot recover, such as a full disk or a corrupt log. A server exits, so that its
 * peers and operators notice immediately; a test records the error. May be called from any thread and more than once.
 * Acknowledged writes remain durable.
 */
public interface FatalErrorHandler {

    /**
     * The exit status after a fatal error, the same as the JVM's when the heap is full. It differs from the status
     * after SIGTERM (1), so that a service manager knows to restart the agent.
     */
    int EXIT_STATUS = 3;

    /** Reports a fatal error. The message names the cause and the file or directory. */
    void fatal(String message, @Nullable Throwable cause);

    /**
     * Reports a problem that the next start repairs. A server restarts without exiting, so that it needs no service
     * manager.
     */
    default void restart(String reason) {
        fatal(reason, null);
    }
}
