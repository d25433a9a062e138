package dev.praetor.client.watch;

import dev.praetor.client.http.AgentResponse;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which permissions a response depends on. ACLs remove entries from a list instead of failing the request. */
public interface Visibility {
    /** For reads that fail outright when a permission is missing. */
    Visibility UNFILTERED = (previous, current) -> Set.of();

    /**
     * Returns the permissions without which {@code current} could be misleading. Called only for responses that ACLs
     * may have filtered.
     *
     * @param previous the last response that the caller accepted, if any
     */
    Set<Permission> required(@Nullable AgentResponse previous, AgentResponse current);

    /** For a list whose emptiness can be trusted only with the given permissions. */
    static Visibility whenEmpty(Permission... permissions) {
        return (previous, current) -> current.isEmpty() ? Set.of(permissions) : Set.of();
    }
}
