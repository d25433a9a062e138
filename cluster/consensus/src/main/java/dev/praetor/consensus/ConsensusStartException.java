package dev.praetor.consensus;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a member cannot start. The message names the file or directory and the problem. No data was changed or
 * dropped.
 */
public class ConsensusStartException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public ConsensusStartException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
