package dev.praetor.protocol.auth;

/** Receives token resolution events for metrics. Called from any thread, and must return quickly. */
public interface RemoteObserver {

    /** Ignores all events. */
    RemoteObserver NONE = new RemoteObserver() {};

    /** A token was resolved. The start time is from {@link System#nanoTime}. */
    default void resolved(long startNanos) {}

    /** A token was found in the cache. */
    default void cacheHit() {}

    /** A token must be fetched from a server. */
    default void cacheMiss() {}
}
