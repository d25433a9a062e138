package dev.praetor.model.connect;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonSkip;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A response with the active root and the roots that were recently rotated out.
 *
 * @param trustDomain the host of every SPIFFE ID in the mesh, {@code <cluster ID>.consul}
 */
@GoStruct("IndexedCARoots")
public record IndexedCARoots(
        @Key("ActiveRootID") String activeRootId,
        String trustDomain,
        @Nullable List<CARoot> roots,
        @JsonSkip @Inline QueryMeta meta) {

    /** Returns the roots, or an empty list. */
    public List<CARoot> all() {
        return roots == null ? List.of() : roots;
    }

    /** Returns the active root, or null if there is none yet. */
    public @Nullable CARoot active() {
        return all().stream()
                .filter(root -> root.id().equals(activeRootId))
                .findFirst()
                .orElse(null);
    }
}
