package dev.praetor.model.acl.rule;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The access level that a rule grants. Each level includes the preceding ones. */
enum Level {
    DENY,
    READ,
    LIST,
    WRITE;

    private final String text = name().toLowerCase(Locale.ROOT);

    String text() {
        return text;
    }

    /** Returns the level with this name, ignoring case, or {@code null} if there is none. */
    static @Nullable Level of(String text) {
        for (Level level : values()) {
            if (level.text.equalsIgnoreCase(text)) {
                return level;
            }
        }
        return null;
    }

    /** Merges the levels of two rules for the same name: deny wins, otherwise the higher level (semantics.md 11.2). */
    Level mergedWith(Level other) {
        if (this == DENY || other == DENY) {
            return DENY;
        }
        return compareTo(other) >= 0 ? this : other;
    }
}
