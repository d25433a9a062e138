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

    private final AclCache<T> remembered;
    private final Duration ttl;
    private final DownPolicy down;
    private final Clock clock;
    private final Function<T, String> id;
    private final Question<T> question;

    /** Fetches a token's linked objects by ID. */
    interface Question<T> {
        Reply<List<T>> ask(ACLToken token, List<String> ids);
    }

    /**
     * @param ttl how long a response is cached
     */
    LinkedObjects(
            Duration ttl, DownPolicy down, Clock clock, Codec<T> codec, Function<T, String> id, Question<T> question) {
        this.remembered = new AclCache<>(value -> MsgpackWriter.sizeOf(value, codec));
        this.ttl = ttl;
        this.down = down;
        this.clock = clock;
        this.id = id;
        this.question = question;
    }

    /**
     * Returns the objects that exist, by ID. Fails like {@link AclCalls} if a fetch fails and the cache cannot stand
     * in.
     */
    Reply<Map<String, T>> find(ACLToken token, Collection<String> ids) {
        long now = clock.nanoTime();
        Map<String, T> found = new HashMap<>();
        Map<String, @Nullable T> old = new HashMap<>();
        List<String> asked = new ArrayList<>();
        for (String each : ids) {
            AclCache.Told<T> entry = remembered.get(each);
            if (entry != null && now - entry.toldNanos() < ttl.toNanos()) {
                add(found, each, entry.value());
                continue;
            }
            asked.add(each);
            if (entry != null) {
                old.put(each, entry.value());
            }
        }
        if (asked.isEmpty()) {
            return Reply.of(found);
        }
        boolean suffices = old.size() == asked.size();
        if (suffices && down.answersFirst()) {
            // Mark the entries as fresh so that concurrent callers do not fetch them too.
            remember(old);
            ask(token, asked, old).whenDone(outcome -> {});
            old.forEach((each, value) -> add(found, each, value));
            return Reply.of(found);
        }
        return ask(token, asked, suffices && down.keepsOld() ? old : null).map(told -> {
            told.forEach((each, value) -> add(found, each, value));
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
     * @param otherwise the fallback if no server responds; {@code null} for none
     */
    private Reply<Map<String, @Nullable T>> ask(
            ACLToken token, List<String> ids, @Nullable Map<String, @Nullable T> otherwise) {
        Reply<Map<String, @Nullable T>> told = question.ask(token, ids).map(objects -> {
            Map<String, @Nullable T> all = new HashMap<>();
            ids.forEach(each -> all.put(each, null));
            objects.forEach(object -> all.put(id.apply(object), object));
            return all;
        });
        return told.otherwise(cause -> cause instanceof AclUnavailableException && otherwise != null
                        ? Reply.of(otherwise)
                        : Reply.failed(cause))
                .map(all -> {
                    remember(all);
                    return all;
                });
    }

    private void remember(Map<String, @Nullable T> objects) {
        long now = clock.nanoTime();
        objects.forEach((each, value) -> remembered.put(each, value, now));
    }
}
