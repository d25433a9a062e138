package dev.praetor.base;

import java.util.Properties;

/**
 * Praetor's own version and commit, as opposed to the Consul {@link Version} that it is compatible with. The launcher
 * passes them as system properties, so that a new commit changes no jar.
 *
 * @param date the time of the commit in RFC 3339, which keeps builds reproducible; empty if unknown
 * @param runsAsConsul whether the binary was started under the name {@code consul}; its output must then look like
 *     Consul's
 */
public record Build(String version, String commit, String date, boolean runsAsConsul) {

    private static final String UNKNOWN = "unknown";

    /** The build of this process. */
    public static Build current() {
        return of(System.getProperties());
    }

    public static Build of(Properties properties) {
        return new Build(
                properties.getProperty("praetor.version", UNKNOWN),
                properties.getProperty("praetor.commit", UNKNOWN),
                properties.getProperty("praetor.date", ""),
                properties.getProperty("praetor.command", "").equals("consul"));
    }

    /** The revision to print, in Consul's format. The API keeps the placeholder, by which agents recognize Praetor. */
    public String displayRevision() {
        int length = Version.REVISION.length();
        return runsAsConsul || commit.equals(UNKNOWN) || commit.length() < length
                ? Version.REVISION
                : commit.substring(0, length);
    }

    /** The build date to print, in Consul's format. */
    public String displayDate() {
        return runsAsConsul || date.isEmpty() ? Version.BUILD_DATE : date;
    }

    /** For example {@code 1.2.0 (commit 1a2b3c4d)}. */
    public String label() {
        return version + " (commit " + commit + ")";
    }
}
