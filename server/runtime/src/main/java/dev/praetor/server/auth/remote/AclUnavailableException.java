package dev.praetor.server.auth.remote;

import dev.praetor.model.error.CodedError;
import dev.praetor.model.error.ErrorCode;

/** No server could resolve a token. */
final class AclUnavailableException extends RuntimeException implements CodedError {

    private static final long serialVersionUID = 1;

    private final ErrorCode code;

    AclUnavailableException(ErrorCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    @Override
    public ErrorCode code() {
        return code;
    }
}
