package dev.praetor.model.acl.rule;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The resource types that ACL rules cover (semantics.md section B). */
public enum Resource {
    ACL,
    AGENT,
    EVENT,
    INTENTION,
    KEY,
    KEYRING,
    MESH,
    NODE,
    OPERATOR,
    PEERING,
    QUERY,
    SERVICE,
    SESSION;

    private final String text = name().toLowerCase(Locale.ROOT);

    /** Returns the name used in requests and permission errors, such as {@code key}. */
    public String text() {
        return text;
    }

    /** Returns the resource with this lowercase name, or {@code null} if there is none. */
    public static @Nullable Resource of(String text) {
        for (Resource resource : values()) {
            if (resource.text.equals(text)) {
                return resource;
            }
        }
        return null;
    }
}
