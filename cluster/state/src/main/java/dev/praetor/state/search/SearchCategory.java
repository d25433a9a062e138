package dev.praetor.state.search;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The search categories, in scan order: the few names first, the bulky values last. */
public enum SearchCategory {
    SERVICE,
    NODE,
    INSTANCE,
    SESSION,
    KEY,
    VALUE;

    private final String text = name().toLowerCase(Locale.ROOT);

    /** Returns the name used in responses, such as {@code key}. */
    public String text() {
        return text;
    }

    /** The name in requests, such as {@code keys}. */
    public String plural() {
        return text + "s";
    }

    /** Returns the kind with this request name, or {@code null} if there is none. */
    public static @Nullable SearchCategory ofPlural(String text) {
        for (SearchCategory kind : values()) {
            if (kind.plural().equals(text)) {
                return kind;
            }
        }
        return null;
    }
}
