package dev.praetor.model.feature;

/** The errors for what the cluster's version or one of its servers does not allow yet. */
public final class FeatureErrors {

    /** Agents of every release respond with 501 to an error that starts like this. */
    public static final String UNAVAILABLE = "feature is not available on every server: ";

    private FeatureErrors() {}

    /** Returns the error for a feature or log command, the {@code subject}, that needs a higher version. */
    public static String unfinished(String subject, ClusterVersion needed, ClusterVersion current) {
        return UNAVAILABLE + '"' + subject + "\" needs cluster version " + needed.number() + ", but this cluster has "
                + current.number() + "; run \"praetor operator finish-upgrade\"";
    }
}
