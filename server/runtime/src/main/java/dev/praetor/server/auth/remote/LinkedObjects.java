package dev.praetor.server.auth.remote;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Resolves a token's policies or roles from the cache, and fetches the rest in one request. Thread-safe. */
final class LinkedObjects<T> {

    private final AclCache<T> cache;
    private final Duration ttl;
    private final DownPolicy downPolicy;
    private final Clock clock;
    private final Function<T, String> id;
    private final Fetcher<T> fetcher;

    /** Fetches a token's linked objects by ID. */
    interface Fetcher<T> {
        Reply<List<T>> fetch(ACLToken token, List<String> ids);
    }

    /**
     * @param ttl how long a response is cached
     */
    LinkedObjects(
            Duration ttl,
            DownPolicy downPolicy,
            Clock clock,
            Codec<T> codec,
            Function<T, String> id,
            Fetcher<T> fetcher) {
        this.cache = new AclCache<>(value -> MsgpackWriter.sizeOf(value, codec));
        this.ttl = ttl;
        this.downPolicy = downPolicy;
        this.clock = clock;
        this.id = id;
        this.fetcher = fetcher;
    }

    /**
     * Returns the objects that exist, by ID. Fails like {@link AclCalls} if a fetch fails and there is no cached
     * fallback.
     */
    Reply<Map<String, T>> find(ACLToken token, Collection<String> ids) {
        long now = clock.nanoTime();
        Map<String, T> found = new HashMap<>();
        Map<String, @Nullable T> expired = new HashMap<>();
        List<String> toFetch = new ArrayList<>();
        for (String each : ids) {
            AclCache.Entry<T> entry = cache.get(each);
            if (entry != null && now - entry.receivedNanos() < ttl.toNanos()) {
                add(found, each, entry.value());
                continue;
            }
            toFetch.add(each);
            if (entry != null) {
                expired.put(each, entry.value());
            }
        }
        if (toFetch.isEmpty()) {
            return Reply.of(found);
        }
        boolean allCached = expired.size() == toFetch.size();
        if (allCached && downPolicy.refreshesAsynchronously()) {
            // Mark the entries as fresh so that concurrent callers do not fetch them too.
            store(expired);
            fetch(token, toFetch, expired).whenDone(outcome -> {});
            expired.forEach((each, value) -> add(found, each, value));
            return Reply.of(found);
        }
        return fetch(token, toFetch, allCached && downPolicy.usesExpiredEntries() ? expired : null)
                .map(fetched -> {
                    fetched.forEach((each, value) -> add(found, each, value));
                    return found;
                });
    }

    private static <T> void add(Map<String, T> found, String id, @Nullable T value) {
        if (value != null) {
            found.put(id, value);
        }
    }

    /**
     * Fetches objects from a server.
     *
     * @param fallback the fallback if no server responds; {@code null} for none
     */
    private Reply<Map<String, @Nullable T>> fetch(
            ACLToken token, List<String> ids, @Nullable Map<String, @Nullable T> fallback) {
        Reply<Map<String, @Nullable T>> fetched = fetcher.fetch(token, ids).map(objects -> {
            Map<String, @Nullable T> all = new HashMap<>();
            ids.forEach(each -> all.put(each, null));
            objects.forEach(object -> all.put(id.apply(object), object));
            return all;
        });
        return fetched.otherwise(cause -> cause instanceof AclUnavailableException && fallback != null
                        ? Reply.of(fallback)
                        : Reply.failed(cause))
                .map(all -> {
                    store(all);
                    return all;
                });
    }

    private void store(Map<String, @Nullable T> objects) {
        long now = clock.nanoTime();
        objects.forEach((each, value) -> cache.put(each, value, now));
    }
}
