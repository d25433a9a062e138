package dev.praetor.agent.http.events;

import dev.praetor.agent.http.Body;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.StatusMapping;
import dev.praetor.agent.http.Streaming;
import dev.praetor.base.memory.Headroom;
import dev.praetor.base.time.Backoff;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.MinIndex;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.Unsigned;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Encodes server-sent events, and holds the rules that all streams share. */
final class Events {

    static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(15);
    static final byte[] HEARTBEAT = ascii(": keep-alive\n\n");

    /** Tells a client that the stream is stalled while the agent retries, so that it can try another agent. */
    static final byte[] UNAVAILABLE = ascii(": unavailable\n\n");

    static final byte[] END = ascii("\n\n");

    /** Other failures, such as a leader election, pass. */
    private static final Set<Integer> FATAL_STATUSES = Set.of(400, 403, 410, 501);

    private static final List<Response.Header> HEADERS = List.of(
            new Response.Header("Cache-Control", "no-cache"),
            // Keeps nginx from buffering the events.
            new Response.Header("X-Accel-Buffering", "no"));

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));

    private Events() {}

    static Response response(Streaming stream, QueryMeta meta) {
        return new Response(200, EventStreams.CONTENT_TYPE, HEADERS, Body.EMPTY, stream)
                .with(QueryMetaHeaders.headers(meta));
    }

    /** Returns the start of an event, up to its data. */
    static byte[] start(String name, @Unsigned long id) {
        return ascii("event: " + name + "\nid: " + Long.toUnsignedString(id) + "\ndata: ");
    }

    /**
     * Returns a heartbeat that also sets the ID from which the client resumes. It omits the optional space, because
     * simple clients take every {@code "id: "} line for part of an event with data.
     */
    static byte[] position(@Unsigned long id) {
        return ascii(": keep-alive\nid:" + Long.toUnsignedString(id) + "\n\n");
    }

    /** Completes an event with compact JSON, which has no line breaks. */
    static byte[] event(byte[] start, JsonWriter data) {
        byte[] json = data.toByteArray();
        Headroom.PROCESS.require(json.length, "the event");
        return ByteBuffer.allocate(start.length + json.length + END.length)
                .put(start)
                .put(json)
                .put(END)
                .array();
    }

    /** Returns the last event of a stream that failed. It has the status and message that a plain read would get. */
    static byte[] error(Throwable cause) {
        Response response = StatusMapping.response(cause);
        JsonWriter data = new JsonWriter();
        data.beginObject();
        data.key("Status");
        data.int64(response.status());
        data.key("Error");
        data.string(new String(response.body().bytes(), StandardCharsets.UTF_8));
        data.endObject();
        return event(ascii("event: error\ndata: "), data);
    }

    /** Returns the error that ends a stream when its token gains or loses a permission. */
    static HttpError permissionsChanged() {
        return new HttpError(403, "Permission denied: the token's permissions have changed; open the stream again");
    }

    /** Returns whether a failed read ends a stream. Otherwise it is retried. */
    static boolean isFatal(Throwable cause) {
        return FATAL_STATUSES.contains(StatusMapping.response(cause).status());
    }

    /** Returns the delay before a retry: from about 100 ms to at most 2 s, with jitter. */
    static Duration backoff(int failures) {
        return BACKOFF.jitteredBelow(failures, ThreadLocalRandom.current());
    }

    /**
     * Returns the options of the next read of a stream.
     *
     * @param index the index that the stream has reached. No server that is behind it responds
     * @param block whether to wait for a change. The wait is short, because a token's expiry wakes no query
     * @param lastFailure the failure of the previous read, or null
     */
    static QueryOptions next(QueryOptions first, @Unsigned long index, boolean block, @Nullable Throwable lastFailure) {
        QueryOptionsBuilder options =
                QueryOptionsBuilder.from(first).minQueryIndex(block ? index : 0).maxQueryTime(HEARTBEAT_INTERVAL);
        if (ErrorCode.of(lastFailure) == ErrorCode.INDEX_NOT_APPLIED) {
            return options.allowStale(false).build();
        }
        MinIndex requested = first.minAppliedIndex();
        if (first.allowStale() && (requested == null || Long.compareUnsigned(requested.index(), index) < 0)) {
            options.minAppliedIndex(new MinIndex(index));
        }
        return options.build();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
