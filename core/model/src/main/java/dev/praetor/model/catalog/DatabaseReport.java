package dev.praetor.model.catalog;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The facts in the output of a PostgreSQL check whose database has the required role. The state machine parses them, so
 * the format can change only with a new cluster version.
 *
 * @param system the identifier that all physical copies of a database share
 * @param timeline zero for a replica
 * @param detail a primary's start time, or a replica's state of replication
 */
public record DatabaseReport(String system, long timeline, String detail) {

    public static final String CHECK_TYPE = "postgresql";
    public static final String STREAMING = "streaming";

    /** The web UI and {@link OtherRole} expect the same start. */
    private static final String START = "PostgreSQL ";

    private static final Pattern SUCCESS = Pattern.compile(START + "\\S+: Success(?: \\((?:primary|replica)\\)"
            + "(?:, system (-?[0-9]{1,20}), (?:timeline ([0-9]{1,10}), )?([ -~]{1,64}))?)?");

    public static @Nullable DatabaseReport in(String output) {
        Matcher match = SUCCESS.matcher(output);
        return match.matches() && match.group(1) != null
                ? new DatabaseReport(
                        match.group(1), match.group(2) == null ? 0 : Long.parseLong(match.group(2)), match.group(3))
                : null;
    }

    /** Whether an output has facts, or is the plain success of a check without a role. It must be stored unchanged. */
    public static boolean isConclusive(String output) {
        return output.startsWith(START) && SUCCESS.matcher(output).matches();
    }

    /** Whether a new output must reach the catalog at once, although changes of the output alone are usually deferred. */
    public static boolean isUrgent(String output, String earlier) {
        return OtherRole.differs(output, earlier) || (!output.equals(earlier) && isConclusive(output));
    }

    public boolean isPrimary() {
        return timeline > 0;
    }

    public boolean isBehind() {
        return !isPrimary() && !detail.equals(STREAMING);
    }
}
