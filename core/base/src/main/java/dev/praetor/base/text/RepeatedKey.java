package dev.praetor.base.text;

import dev.praetor.base.go.GoQuote;
import java.util.List;

/**
 * A key that a file sets again in the same object, so that the earlier value is lost.
 *
 * @param path the full key path, ending with the repeated key
 * @param line the 1-based line of the later occurrence
 * @param sameValue whether both occurrences have the same value
 */
public record RepeatedKey(List<String> path, int line, boolean sameValue) {

    /** Parsers report at most this many per text. */
    public static final int MAX_REPORTED = 100;

    public RepeatedKey {
        path = List.copyOf(path);
    }

    /** The key and its line, for a message. Values are left out, since they may be secrets. */
    public String describe() {
        return GoQuote.quote(String.join(".", path)) + " is set again on line " + line;
    }
}
