package dev.praetor.client.json;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Matches names regardless of case, underscores and hyphens, so that {@code dark_mode} sets {@code darkMode}. */
public final class Names {
    private Names() {}

    /** Returns whether two names are spellings of the same name. */
    public static boolean match(String one, String other) {
        return normalize(one).equals(normalize(other));
    }

    private static String normalize(String name) {
        return name.replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the candidate that spells {@code name}, or null if there is none. The exact spelling takes precedence.
     *
     * @throws JsonException if several candidates match and none is exact
     */
    public static @Nullable String find(Collection<?> candidates, String name, String place) {
        if (candidates.contains(name)) {
            return name;
        }
        List<String> matches = candidates.stream()
                .map(String::valueOf)
                .filter(candidate -> match(candidate, name))
                .toList();
        if (matches.size() > 1) {
            throw new JsonException(Composite.part(place, name) + " is set more than once, as " + matches);
        }
        return matches.isEmpty() ? null : matches.get(0);
    }
}
