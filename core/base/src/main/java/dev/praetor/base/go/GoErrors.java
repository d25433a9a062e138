package dev.praetor.base.go;

import java.util.List;

/** Formats a list of errors like Go's {@code multierror}. */
public final class GoErrors {

    private GoErrors() {}

    /** Returns the count, then one error per line, then two newlines. */
    public static String format(List<String> errors) {
        String head = errors.size() == 1 ? "1 error occurred:" : errors.size() + " errors occurred:";
        return head + "\n\t* " + String.join("\n\t* ", errors) + "\n\n";
    }
}
