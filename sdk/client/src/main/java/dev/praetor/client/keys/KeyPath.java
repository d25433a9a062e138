package dev.praetor.client.keys;

import dev.praetor.client.http.Request;
import java.util.regex.Pattern;

/** Builds the URL paths of keys. */
public final class KeyPath {

    /** Matches names that servers would normalize: those with empty, "." or ".." segments. */
    private static final Pattern NON_CANONICAL = Pattern.compile("^/.*|.*//.*|(.*/)?\\.\\.?(/.*)?", Pattern.DOTALL);

    private KeyPath() {}

    /**
     * Returns the path of a key or prefix.
     *
     * @throws IllegalArgumentException if the name is empty
     */
    public static String of(String key) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("The key name must not be empty.");
        }
        return ofPrefix(key);
    }

    /** Returns the path of a prefix, which may be empty. */
    static String ofPrefix(String prefix) {
        String encoded = Request.encode(prefix);
        return "/v1/kv/"
                + (NON_CANONICAL.matcher(prefix).matches()
                        ? encoded.replace("/", "%2F").replace(".", "%2E")
                        : encoded);
    }
}
