package dev.praetor.protocol;

import dev.praetor.model.feature.FeatureErrors;

/** Recognizes the errors of calls that some server is too old for, so that callers can do without them. */
public final class UnsupportedMethods {

    private UnsupportedMethods() {}

    /** Returns whether a call failed because the server lacks the method or its feature is not available. */
    public static boolean isCause(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains("rpc: can't find ") || FeatureErrors.isUnavailable(message);
    }
}
