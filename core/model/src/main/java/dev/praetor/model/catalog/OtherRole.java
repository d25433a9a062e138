package dev.praetor.model.catalog;

import java.util.regex.Pattern;

/**
 * The result of a PostgreSQL check whose database works, but does not have the check's role. The check is critical, so
 * that clients do not discover the instance, and only its output tells this result from a failure. A change between the
 * two must therefore reach the catalog at once, although other changes of the output alone are deferred.
 */
public final class OtherRole {

    private static final String REASON = "wrong role: the server is a ";

    /** The web UI has the same pattern, in {@code text/health.ts}. */
    private static final Pattern OUTPUT = Pattern.compile("PostgreSQL \\S+: " + REASON + "(?:primary|replica)");

    private OtherRole() {}

    /** Returns the part of the output that follows the database's address. */
    public static String reason(String actualRole) {
        return REASON + actualRole;
    }

    public static boolean isReportedBy(String output) {
        return output.startsWith("PostgreSQL ") && OUTPUT.matcher(output).matches();
    }

    /** Whether exactly one of two outputs reports the other role. */
    public static boolean differs(String output, String otherOutput) {
        return isReportedBy(output) != isReportedBy(otherOutput);
    }
}
