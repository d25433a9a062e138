package dev.praetor.consensus;

import org.jspecify.annotations.Nullable;

/**
 * What to do when this member cannot go on (its disk is full, its log is damaged): a server ends the process, so that others or an operator notice at
 * once; a test takes note. Called on any thread, perhaps more than once; what was acknowledged is safe.
 */
public interface FatalErrorHandler {

    /**
     * The exit status after a fatal error, the same as the JVM's when the heap is full. It differs from the status after
     * SIGTERM (1), so that a service manager knows to restart the agent.
     */
    int EXIT_STATUS = 3;

    /** The message names the cause and the file or directory. */
    void fatal(String message, @Nullable Throwable cause);
}
