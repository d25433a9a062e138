package dev.praetor.client.watch;

import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Request;
import java.time.Duration;

/**
 * The blocking query that a watch loop repeats.
 *
 * @param target the path and query string
 * @param mark how changes are detected
 */
public record WatchQuery(String target, Mark mark) {

    /**
     * The wait time of a blocking query. A dead connection is detected within 75 seconds, at the cost of one request
     * per minute.
     */
    static final Duration WAIT = Duration.ofSeconds(60);

    /** How a blocking query detects changes. */
    public enum Mark {
        /** By index, for state held by the servers. */
        INDEX,
        /** By content hash, for an agent's local services. */
        HASH
    }

    /** Returns an index-based query. */
    public static WatchQuery about(Request read) {
        return new WatchQuery(read.target(), Mark.INDEX);
    }

    /** Returns whether the result may be cached on disk. Cached events would be delivered a second time. */
    boolean isCacheable() {
        return !target.startsWith("/v1/event/");
    }

    /** Returns the path without {@code /v1/} and parameters, such as {@code kv/app/colour}. */
    String name() {
        return target.split("\\?", 2)[0].replaceFirst("^/v1/", "");
    }

    /** Returns the non-blocking form of the request. */
    Request plain() {
        return Request.get(target);
    }

    /** Returns a request that blocks until the result differs from an earlier one. */
    Request after(String earlier, Duration wait) {
        return plain().with(mark == Mark.INDEX ? "index" : "hash", earlier).with("wait", wait.toSeconds() + "s");
    }

    /**
     * Returns the value to pass to {@link #after}. A missing, invalid or zero index becomes 1, because the agent would
     * otherwise respond immediately every time. An index that went backwards is used as is, since it belongs to the
     * state in the response.
     */
    String markOf(AgentResponse response) {
        if (mark == Mark.HASH) {
            return response.header("x-consul-contenthash");
        }
        try {
            long index = Long.parseUnsignedLong(response.header("x-consul-index"));
            return index == 0 ? "1" : Long.toUnsignedString(index);
        } catch (NumberFormatException none) {
            return "1";
        }
    }
}
