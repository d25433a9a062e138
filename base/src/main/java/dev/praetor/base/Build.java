package dev.praetor.base;

import java.util.Properties;

/**
 * Praetor's own version and commit, as opposed to the Consul {@link Version} that it is compatible with. The launcher
 * passes them as system properties, so that a new commit changes no jar.
 *
 * @param runsAsConsul whether the binary was started under the name {@code consul}; its output must then look like
 *     Consul's
 */
public record Build(String version, String commit, boolean runsAsConsul) {

    private static final String UNKNOWN = "unknown";

    /** The build of this process. */
    public static Build current() {
        return of(System.getProperties());
    }

    public static Build of(Properties properties) {
        return new Build(
                properties.getProperty("praetor.version", UNKNOWN),
                properties.getProperty("praetor.commit", UNKNOWN),
                properties.getProperty("praetor.command", "").equals("consul"));
    }

    /** For example {@code 0.5.0 (commit 1a2b3c4d)}. */
    public String label() {
        return version + " (commit " + commit + ")";
    }
}
