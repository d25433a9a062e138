package dev.praetor.agent.cache;

import dev.praetor.protocol.RpcResponse;

/**
 * A response returned by the cache.
 *
 * @param hit whether the response was already cached; false if the reader had to wait for it
 * @param ageSeconds whole seconds since the response was last known to be current; 0 while a background query keeps it
 *     fresh
 */
public record Cached<R>(RpcResponse<R> response, boolean hit, long ageSeconds) {

    static <R> Cached<R> missed(RpcResponse<R> response) {
        return new Cached<>(response, false, 0);
    }
}
