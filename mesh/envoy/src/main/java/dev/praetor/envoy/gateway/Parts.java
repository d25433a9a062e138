package dev.praetor.envoy.gateway;

import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;

/** Reads the independent parts of a listener. */
final class Parts {

    private Parts() {}

    /**
     * Returns a part, or the fallback if it has failed. A part that is still loading makes the listener wait, because a
     * listener without it would drain the part's connections.
     */
    static <T> T orElse(Reader reader, Key<T> part, T fallback) {
        try {
            return reader.get(part);
        } catch (UnavailableException e) {
            if (e.waiting()) {
                throw e;
            }
            return fallback;
        }
    }
}
