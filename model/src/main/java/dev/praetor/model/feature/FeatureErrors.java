package dev.praetor.model.feature;

/** The error for a feature that not every server supports. */
public final class FeatureErrors {

    public static final String UNAVAILABLE = "feature is not available on every server: ";

    private FeatureErrors() {}

    public static String unavailable(Feature feature, String reason) {
        return UNAVAILABLE + '"' + feature.name() + "\" " + reason;
    }
}
