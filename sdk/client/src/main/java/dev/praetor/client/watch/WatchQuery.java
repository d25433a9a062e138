package dev.praetor.client.watch;

import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Request;
import java.time.Duration;

/**
 * The blocking query that a watch loop repeats.
 *
 * @param target the path and query string
 * @param cursorType how changes are detected
 * @param isCacheable whether the result may be cached on disk
 * @param serviceId the instance that reads the keys and can be a canary, or empty
 */
public record WatchQuery(String target, CursorType cursorType, boolean isCacheable, String serviceId) {

    /**
     * The wait time of a blocking query. A dead connection is detected within 75 seconds, at the cost of one request
     * per minute.
     */
    static final Duration WAIT = Duration.ofSeconds(60);

    /** How a blocking query detects changes. */
    public enum CursorType {
        /** By index, for state held by the servers. */
        INDEX,
        /** By content hash, for an agent's local services. */
        HASH
    }

    /** Caches everything but events, which would be delivered a second time. */
    public WatchQuery(String target, CursorType cursorType) {
        this(target, cursorType, !target.startsWith("/v1/event/"), "");
    }

    /** Returns an index-based query. */
    public static WatchQuery forRead(Request read) {
        return new WatchQuery(read.target(), CursorType.INDEX);
    }

    /** Returns this query without the last known data. */
    public WatchQuery uncached() {
        return new WatchQuery(target, cursorType, false, serviceId);
    }

    /** Returns this query as an instance's own, or as a plain one if the ID is empty. */
    public WatchQuery asInstance(String id) {
        return new WatchQuery(target, cursorType, isCacheable, id);
    }

    /** Returns whether Praetor agents offer server-sent events for this query. */
    boolean isStreamable() {
        return target.startsWith("/v1/kv/") || target.startsWith("/v1/health/service/");
    }

    /** Returns the path without {@code /v1/} and parameters, such as {@code kv/app/color}. */
    String name() {
        return target.split("\\?", 2)[0].replaceFirst("^/v1/", "");
    }

    /** Returns the non-blocking form of the request. */
    Request nonBlocking() {
        return serviceId.isEmpty() ? Request.get(target) : Request.get(target).with("service-id", serviceId);
    }

    /** Returns a request that blocks until the result differs from an earlier one. */
    Request blocking(String cursor, Duration wait) {
        return nonBlocking()
                .with(cursorType == CursorType.INDEX ? "index" : "hash", cursor)
                .with("wait", wait.toSeconds() + "s");
    }

    /**
     * Returns the value to pass to {@link #blocking}. A missing, invalid or zero index becomes 1, because the agent
     * would otherwise respond immediately every time. An index that went backwards is used as is, since it belongs to
     * the state in the response.
     */
    String cursorOf(AgentResponse response) {
        if (cursorType == CursorType.HASH) {
            return response.header("x-consul-contenthash");
        }
        return response.index() == 0 ? "1" : Long.toUnsignedString(response.index());
    }
}
