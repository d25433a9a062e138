package dev.praetor.client;

import java.time.Duration;

/**
 * Receives measurements from a client, to pass on to a metrics library. Override the methods that you need.
 *
 * {@snippet lang = java :
 * PraetorClient measured = PraetorClient.builder()
 *         .metrics(new Metrics() {
 *             @Override
 *             public void requestCompleted(String method, String endpoint, int status, Duration duration) {
 *                 System.out.println(method + " " + endpoint + " took " + duration.toMillis() + " ms");
 *             }
 *         })
 *         .build();
 * }
 *
 * <p>The client calls these methods on several threads, including its event loop. They must be thread-safe and must not
 * block. Their arguments never contain tokens or values.
 */
public interface Metrics {
    /**
     * Called for each HTTP request, including retries but not blocking queries.
     *
     * @param method the HTTP method
     * @param endpoint the path without names and IDs, such as {@code /v1/kv} or {@code /v1/health/service}
     * @param status the HTTP status code, or 0 if there was no response
     * @param duration the time until the response or failure
     */
    default void requestCompleted(String method, String endpoint, int status, Duration duration) {}

    /**
     * Called when the query behind a watch, binding or balancer has a new result.
     *
     * @param watch the watched path, such as {@code kv/app/color} or {@code health/service/orders}
     */
    default void watchUpdated(String watch) {}

    /**
     * Called each time such a query fails or is denied.
     *
     * @param watch the watched path, such as {@code kv/app/color} or {@code health/service/orders}
     */
    default void watchFailed(String watch) {}

    /**
     * Called when a lock or leadership is acquired.
     *
     * @param key the key that identifies the lock
     * @param waited the time that it took
     */
    default void lockAcquired(String key, Duration waited) {}

    /**
     * Called once when a lock is released or lost.
     *
     * @param key the key that identifies the lock
     * @param held the time since it was acquired
     * @param lost {@code true} if it was lost, {@code false} if it was released
     */
    default void lockEnded(String key, Duration held, boolean lost) {}
}
