package dev.praetor.agent.cache;

/** Observes cache reads for metrics. Called on the responding thread; must be fast and must not throw. */
public interface CacheObserver {

    /** An observer that does nothing. */
    CacheObserver NONE = (method, hit) -> {};

    /**
     * Called when a read completes.
     *
     * @param method the name of the cached RPC method
     * @param hit whether the response was already cached
     */
    void read(String method, boolean hit);
}
