package dev.praetor.agent.start;

import org.jspecify.annotations.Nullable;

/** Puts an error's causes on one line, because a supervisor often shows only the last line of a log. */
public final class Causes {
    /** A chain of causes can be circular. */
    private static final int MAX_DEPTH = 16;

    private Causes() {}

    /** Appends each message in the chain that is not there yet. A root cause without a message appears by its type. */
    public static String append(String message, @Nullable Throwable failure) {
        StringBuilder line = new StringBuilder(message);
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++) {
            Throwable next = cause.getCause();
            String detail = cause.getMessage() == null && next == null
                    ? cause.getClass().getSimpleName()
                    : cause.getMessage();
            boolean onlyWraps = next != null && next.toString().equals(detail);
            if (detail != null && !onlyWraps && line.indexOf(detail) < 0) {
                line.append(": ").append(detail);
            }
            cause = next;
        }
        return line.toString();
    }
}
