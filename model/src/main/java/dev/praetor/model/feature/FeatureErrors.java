package dev.praetor.model.feature;

/** The error for a feature that not every server supports. RPC errors are strings, so agents recognize its text. */
public final class FeatureErrors {

    public static final String UNAVAILABLE = "feature is not available on every server: ";

    private FeatureErrors() {}

    public static String unavailable(Feature feature, String reason) {
        return UNAVAILABLE + '"' + feature.name() + "\" " + reason;
    }

    /** Returns whether a message contains this error, after any prefixes that forwarding has added. */
    public static boolean isUnavailable(String message) {
        return message.contains(UNAVAILABLE);
    }
}
