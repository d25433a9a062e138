package dev.praetor.agent.http.events;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Unsigned64;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.follow.FollowTarget;
import dev.praetor.model.history.HistoryRequest;
import dev.praetor.model.history.HistoryRequestBuilder;
import dev.praetor.model.history.Point;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HistoryMethods;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Serves the reads of clients that accept server-sent events. Holds nothing while no stream is open. Thread-safe. */
public final class EventStreams {

    static final String CONTENT_TYPE = "text/event-stream";

    private static final String LAST_EVENT_ID = "Last-Event-ID";
    private static final List<String> NOT_FOR_ROWS = List.of("at", "keys", "raw", "limit", "after", "count");
    private static final List<String> NOT_FOR_HISTORY = List.of("until", "diff", "limit", "after", "count");

    private final CommonParameters common;
    private final StreamTools tools;
    private final Map<Feed.Subject, Feed<?>> feeds = new ConcurrentHashMap<>();

    /** Creates streams that compare and encode rows on the executor, which must not be an event loop. */
    public EventStreams(Api api, Timers timers, Executor executor) {
        this.common = api.parameters();
        this.tools = new StreamTools(api.praetorRouter(), timers, executor);
    }

    /** Returns whether a request prefers a stream to a plain response. */
    public static boolean isRequested(Request request) {
        String accept = request.header("Accept");
        return accept != null && AcceptHeader.prefersStream(accept);
    }

    /** Streams keys or service instances: a snapshot, then deltas. */
    public Reply<Response> rows(Request request, FollowTarget target, QueryOptions options) {
        reject(request, NOT_FOR_ROWS);
        Feed.Subject subject = new Feed.Subject(common.datacenter(request), target, nonBlocking(options));
        return open(subject, common.caller(request), lastEventId(request));
    }

    private Reply<Response> open(Feed.Subject subject, Caller caller, @Unsigned long lastEventId) {
        return feeds.computeIfAbsent(subject, this::newFeed)
                .open(caller, lastEventId, () -> open(subject, caller, lastEventId));
    }

    private Feed<?> newFeed(Feed.Subject subject) {
        RowType<?> type = subject.target().isKeys() ? new RowType.Keys() : new RowType.Instances();
        return new Feed<>(subject, type, tools, closed -> feeds.remove(subject, closed));
    }

    /** Streams history records, after the last event that the client saw, else after {@code since}, else from now. */
    public Reply<Response> history(Request request, HistoryRequest list) {
        reject(request, NOT_FOR_HISTORY);
        String since = list.since().isEmpty() ? "0s" : list.since();
        HistoryRequest first = HistoryRequestBuilder.from(list)
                .since(hasLastEventId(request) ? Long.toUnsignedString(lastEventId(request)) : since)
                .oldestFirst(true)
                .follow(true)
                .limit(HistoryStream.PAGE_RECORDS)
                .options(nonBlocking(list.options()))
                .build();
        // Wait for the client's last index. A lagging follower would otherwise reject it as being in the future.
        HistoryRequest read = HistoryRequestBuilder.from(first)
                .options(Events.next(first.options(), Point.indexOrZero(first.since()), false, null))
                .build();
        Caller caller = common.caller(request);
        return tools.call(HistoryMethods.LIST, read, caller)
                .map(page -> Events.response(
                        new HistoryStream(tools, first, caller, page.value()),
                        page.value().meta()));
    }

    private static QueryOptions nonBlocking(QueryOptions options) {
        return QueryOptionsBuilder.from(options)
                .minQueryIndex(0)
                .maxQueryTime(Duration.ZERO)
                .useCache(false)
                .build();
    }

    private static void reject(Request request, List<String> parameters) {
        for (String parameter : parameters) {
            if (request.parameters().has(parameter)) {
                throw new HttpError(400, "Cannot specify ?" + parameter + " with Accept: " + CONTENT_TYPE);
            }
        }
    }

    private static boolean hasLastEventId(Request request) {
        String text = request.header(LAST_EVENT_ID);
        return text != null && !text.isEmpty();
    }

    /** Returns 0 if the client does not resume. */
    private static @Unsigned long lastEventId(Request request) {
        if (!hasLastEventId(request)) {
            return 0;
        }
        String text = Objects.requireNonNull(request.header(LAST_EVENT_ID));
        return Unsigned64.parse(
                text,
                () -> new HttpError(
                        400, "Invalid " + LAST_EVENT_ID + " " + GoQuote.quote(text) + ": must be an index"));
    }
}
