package dev.praetor.agent.local;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tags from a service's definition. Each change of the tags creates a new instance. Compare by identity to tell
 * whether they have been synced, because tags may change and then change back.
 */
public record DefinedTags(@Nullable List<String> tags) {

    /** Returns whether the tags are equal, treating {@code null} as empty. */
    public boolean matches(@Nullable List<String> others) {
        return (tags == null ? List.of() : tags).equals(others == null ? List.of() : others);
    }
}
