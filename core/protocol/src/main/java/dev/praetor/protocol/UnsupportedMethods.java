package dev.praetor.protocol;

import dev.praetor.model.error.ErrorCode;

/** Recognizes the errors of calls that some server is too old for, so that callers can do without them. */
public final class UnsupportedMethods {

    private UnsupportedMethods() {}

    /** Returns whether a call failed because the server lacks the method or its feature is not available. */
    public static boolean isCause(Throwable failure) {
        ErrorCode code = ErrorCode.of(failure);
        return code == ErrorCode.UNKNOWN_METHOD || code == ErrorCode.FEATURE_UNAVAILABLE;
    }
}
