package dev.praetor.bench.load;

import org.jspecify.annotations.Nullable;

/** Chooses a connection's next request. Called on the load thread for each response. */
@FunctionalInterface
public interface Reaction {

    /**
     * Handles a response and returns the next request.
     *
     * @param connection the zero-based connection number
     * @param status the HTTP status
     * @param index the X-Consul-Index header, or 0 if absent
     * @return the next request, or {@code null} to leave the connection idle
     */
    byte @Nullable [] next(int connection, int status, long index);
}
