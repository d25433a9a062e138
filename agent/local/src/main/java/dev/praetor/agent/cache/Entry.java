package dev.praetor.agent.cache;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;

/** One cached response. Thread-safe. */
interface Entry<R> {

    /** The cache's side of an entry. Called without the entry's lock. */
    interface Owner {

        /** Called when the entry stores a response, with its estimated memory. */
        void resized(long responseBytes);

        /** Removes the entry, which has no usable response. */
        void drop();
    }

    /** Responds from the cached value, or when one arrives. */
    Reply<Cached<R>> read(QueryOptions options);

    /** Whether no reader is waiting. */
    boolean isIdle();

    /** Discards the cached value and any response in flight, because the token's permissions changed. */
    void invalidate();

    /** Like {@link #close}, but waiting readers continue without the cache. */
    void evict();

    /** Discards the cached value, cancels background work and fails waiting readers. Idempotent. */
    void close();
}
