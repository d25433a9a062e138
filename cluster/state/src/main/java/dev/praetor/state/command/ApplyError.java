package dev.praetor.state.command;

import dev.praetor.model.error.ErrorCode;

/**
 * The result of a rejected command, which changed nothing. The message is Consul's, without the "raft apply failed: "
 * prefix that an endpoint may add.
 */
public record ApplyError(ErrorCode code, String message) {

    public ApplyError(String message) {
        this(ErrorCode.OTHER, message);
    }
}
