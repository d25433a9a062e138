package dev.praetor.agent.http;

/** Observes each completed API request, on the thread that produced the response. Must be fast and must not throw. */
public interface RequestObserver {

    /**
     * Called when a request has completed.
     *
     * @param pattern the route's registered pattern
     * @param escapedPath the raw path
     * @param query the raw query, or an empty string; may contain a token
     * @param nanoseconds the time from receiving the whole request until the response was ready, including blocking
     */
    void responded(Request request, String pattern, String escapedPath, String query, long nanoseconds);

    /**
     * Called before {@link #responded} if the request failed.
     *
     * @param error the response body
     */
    default void failed(Request request, String pattern, String escapedPath, String query, String error) {}

    RequestObserver NONE = (request, pattern, escapedPath, query, nanoseconds) -> {};
}
