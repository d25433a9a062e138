package dev.praetor.grpc.peering;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to write only the health of a resource whose complete write failed. Confined to the leader's executor.
 *
 * <p>That write is computed from the stored version. A rejection can overtake an earlier write that is still in flight,
 * so the fallback waits until the resource has none left, and then uses its newest version.
 */
final class HealthFallback {
    private final Map<String, InFlight> resources = new HashMap<>();

    private static final class InFlight {
        int writes;
        boolean failed;
        StreamProto.@Nullable Update newest;
    }

    /** Records a proposal, which may be a fallback itself. */
    void started(StreamProto.Update update) {
        InFlight resource = resources.computeIfAbsent(UnstoredResources.keyOf(update), _ -> new InFlight());
        resource.writes++;
        resource.newest = update;
    }

    /** Records the end of a proposal. Returns the version whose health is to be written now, if any. */
    StreamProto.@Nullable Update finished(StreamProto.Update update, boolean needsFallback) {
        String key = UnstoredResources.keyOf(update);
        InFlight resource = Objects.requireNonNull(resources.get(key));
        resource.failed |= needsFallback;
        if (--resource.writes > 0) {
            return null;
        }
        resources.remove(key);
        return resource.failed ? resource.newest : null;
    }
}
