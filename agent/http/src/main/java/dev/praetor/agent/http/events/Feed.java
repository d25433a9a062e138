package dev.praetor.agent.http.events;

import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Streaming;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.base.time.Timers;
import dev.praetor.model.follow.FollowRequest;
import dev.praetor.model.follow.FollowResponse;
import dev.praetor.model.follow.FollowTarget;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows one result with consecutive blocking queries, and sends its changes to all streams with the same request and
 * token. The queries go through the router, so a feed works on any agent and outlives leaders.
 *
 * <p>A stream holds no rows. If its client falls behind by more than the connection's queue, it skips deltas and gets a
 * snapshot once it has caught up. State is owned by {@link #serial}.
 */
final class Feed<R> {

    /**
     * What streams must have in common to share a feed.
     *
     * @param options the options of a non-blocking read, with the token
     */
    record Subject(String datacenter, FollowTarget target, QueryOptions options) {}

    /**
     * The result that a stream starts from.
     *
     * @param delta the event that takes a resuming client to that result; null if the client needs a snapshot
     */
    private record Start<R>(Version<R> version, byte @Nullable [] delta) {}

    private final Subject subject;
    private final RowType<R> type;
    private final StreamTools tools;
    private final Executor serial;
    private final Consumer<Feed<R>> onClose;

    /** The requests that have not begun to stream. */
    private final Set<Subscriber> opening = new HashSet<>();

    private final Set<Subscriber> streaming = new LinkedHashSet<>();

    /** The requests that wait for a read to start, and those that wait for the running one. */
    private List<Subscriber> queued = new ArrayList<>();

    private List<Subscriber> served = List.of();

    private @Nullable Version<R> version;
    private Caller caller = Caller.SELF;

    /** Cancels the running read or the wait for a retry. */
    private Runnable cancelRead = () -> {};

    /** Numbers the reads, to recognize the outcome of a canceled one. */
    private int reads;

    private int failures;
    private Timers.@Nullable Timeout heartbeat;
    private boolean closed;

    Feed(Subject subject, RowType<R> type, StreamTools tools, Consumer<Feed<R>> onClose) {
        this.subject = subject;
        this.type = type;
        this.tools = tools;
        this.serial = SerialExecutor.draining("event_stream", tools.executor());
        this.onClose = onClose;
    }

    /**
     * Opens a stream. It starts from a read that begins after this call, so it has the status and the freshness of a
     * plain read. Thread-safe.
     *
     * @param lastEventId the index to resume from, or 0
     * @param retry opens the stream on another feed, if this one has closed
     */
    Reply<Response> open(Caller client, @Unsigned long lastEventId, Supplier<Reply<Response>> retry) {
        Subscriber subscriber = new Subscriber(lastEventId);
        PendingReply<Boolean> added = new PendingReply<>(() -> serial.execute(() -> remove(subscriber)));
        serial.execute(() -> {
            if (!closed) {
                caller = client;
                add(subscriber);
            }
            added.succeed(!closed);
        });
        return added.then(isAdded -> isAdded ? subscriber.reply : retry.get());
    }

    private void add(Subscriber subscriber) {
        opening.add(subscriber);
        queued.add(subscriber);
        if (heartbeat == null) {
            scheduleHeartbeat();
        }
        if (served.isEmpty()) {
            read(null);
        }
    }

    private void remove(Subscriber subscriber) {
        opening.remove(subscriber);
        streaming.remove(subscriber);
        closeIfUnused();
    }

    private void closeIfUnused() {
        if (!closed && opening.isEmpty() && streaming.isEmpty()) {
            closed = true;
            stopReading();
            if (heartbeat != null) {
                heartbeat.cancel();
            }
            onClose.accept(this);
        }
    }

    private void stopReading() {
        reads++;
        cancelRead.run();
    }

    private void read(@Nullable Throwable lastFailure) {
        stopReading();
        served = queued;
        queued = new ArrayList<>();
        Version<R> known = version;
        QueryOptions options = known == null
                ? subject.options()
                : Events.next(subject.options(), known.index(), served.isEmpty(), lastFailure);
        @Unsigned long reached = known == null ? 0 : known.index();
        if (!options.allowStale() && served.stream().anyMatch(subscriber -> subscriber.lastEventId > reached)) {
            // A client has seen a later index, so this may be a deposed leader. Confirm leadership, or the client would
            // go back to older data.
            options = QueryOptionsBuilder.from(options).requireConsistent(true).build();
        }
        Reply<RpcResponse<FollowResponse>> reply = call(known, 0, options);
        cancelRead = reply::cancel;
        int number = reads;
        reply.whenDone(outcome -> ifCurrent(number, () -> completed(outcome)));
    }

    private Reply<RpcResponse<FollowResponse>> call(
            @Nullable Version<R> known, @Unsigned long resumeFrom, QueryOptions options) {
        FollowRequest request = new FollowRequest(
                subject.datacenter(),
                subject.target(),
                known == null ? 0 : known.index(),
                known == null ? "" : known.response().permissions(),
                known != null && !known.isShared() && options.minQueryIndex() != 0,
                known == null || !known.isShared() ? true : null,
                resumeFrom,
                options);
        return tools.call(HistoryMethods.FOLLOW, request, caller);
    }

    private void ifCurrent(int number, Runnable task) {
        serial.execute(() -> {
            if (number == reads) {
                task.run();
            }
        });
    }

    private void completed(Outcome<RpcResponse<FollowResponse>> outcome) {
        List<Subscriber> waiting = served;
        served = List.of();
        cancelRead = () -> {};
        switch (outcome) {
            case Outcome.Success<RpcResponse<FollowResponse>>(RpcResponse<FollowResponse> response) ->
                succeeded(response, waiting);
            case Outcome.Failure<RpcResponse<FollowResponse>>(Throwable cause) -> failed(cause, waiting);
        }
    }

    private void succeeded(RpcResponse<FollowResponse> response, List<Subscriber> waiting) {
        if (response.value().status().equals(FollowResponse.ROWS)) {
            try {
                advance(Version.of(type, response, version));
            } catch (RuntimeException failure) {
                failed(failure, waiting);
                return;
            }
        }
        failures = 0;
        Version<R> current = Objects.requireNonNull(version);
        waiting.forEach(
                subscriber -> subscriber.prepare(current, response.value().meta()));
        closeIfUnused();
        if (!closed) {
            read(null);
        }
    }

    private void advance(Version<R> next) {
        Version<R> previous = version;
        if (previous != null && !streaming.isEmpty()) {
            if (!next.hasSamePermissions(previous)) {
                endAll(Events.permissionsChanged());
            } else {
                byte[] event = next.continues(previous) ? next.deltaFrom(previous, subject) : next.snapshot();
                streaming.forEach(subscriber -> subscriber.send(event));
            }
        }
        version = next;
    }

    private void failed(Throwable cause, List<Subscriber> waiting) {
        for (Subscriber subscriber : waiting) {
            opening.remove(subscriber);
            subscriber.reply.fail(cause);
        }
        if (Events.isFatal(cause)) {
            endAll(cause);
        } else {
            streaming.forEach(subscriber -> subscriber.send(Events.UNAVAILABLE));
        }
        closeIfUnused();
        if (closed) {
            return;
        }
        if (!queued.isEmpty()) {
            read(cause);
            return;
        }
        failures++;
        int number = reads;
        cancelRead =
                tools.timers().schedule(Events.backoff(failures), () -> ifCurrent(number, () -> read(cause)))::cancel;
    }

    private void endAll(Throwable cause) {
        byte[] error = Events.error(cause);
        streaming.forEach(subscriber -> subscriber.end(error));
        streaming.clear();
    }

    private void scheduleHeartbeat() {
        heartbeat = tools.timers().schedule(Events.HEARTBEAT_INTERVAL, () -> serial.execute(this::beat));
    }

    private void beat() {
        streaming.forEach(subscriber -> subscriber.send(Events.HEARTBEAT));
        opening.removeIf(Subscriber::isAbandoned);
        closeIfUnused();
        if (!closed) {
            scheduleHeartbeat();
        }
    }

    /** One client's stream. */
    private final class Subscriber implements Streaming {
        final PendingReply<Response> reply = new PendingReply<>(() -> serial.execute(() -> remove(this)));
        private final @Unsigned long lastEventId;

        /** Set from the response until the stream begins. */
        private @Nullable Start<R> start;

        private @Nullable Output output;
        private boolean behind;
        private boolean overdue;

        Subscriber(@Unsigned long lastEventId) {
            this.lastEventId = lastEventId;
        }

        void prepare(Version<R> current, QueryMeta meta) {
            if (!opening.contains(this)) {
                return;
            }
            if (lastEventId == 0) {
                respond(new Start<>(current, null), meta);
                return;
            }
            call(current, lastEventId, subject.options())
                    .then(past -> Reply.<Start<R>>by(tools.executor(), () -> resume(past.value(), current)))
                    .whenDone(outcome -> serial.execute(() -> {
                        switch (outcome) {
                            case Outcome.Success<Start<R>>(Start<R> resumed) -> respond(resumed, meta);
                            case Outcome.Failure<Start<R>>(Throwable cause) -> {
                                remove(this);
                                reply.fail(cause);
                            }
                        }
                    }));
        }

        /** Runs on any thread. */
        private Start<R> resume(FollowResponse past, Version<R> current) {
            return new Start<>(
                    current,
                    switch (past.status()) {
                        case FollowResponse.UNCHANGED -> new byte[0];
                        case FollowResponse.ROWS -> {
                            byte[] delta = Delta.since(type, lastEventId, type.rows(past), current.rows())
                                    .event(current.index());
                            // A stale result may be older than the client's rows. A delta must not lead to a lower
                            // index.
                            yield delta.length > 0 && current.index() < lastEventId ? null : delta;
                        }
                        default -> null;
                    });
        }

        private void respond(Start<R> first, QueryMeta meta) {
            start = first;
            reply.succeed(Events.response(this, meta));
        }

        /**
         * Whether this stream has waited to begin since the previous heartbeat. That happens if its connection closed
         * just as the response was ready. Call it once per heartbeat.
         */
        boolean isAbandoned() {
            boolean abandoned = overdue;
            overdue = start != null;
            return abandoned;
        }

        @Override
        public Runnable begin(Output opened) {
            serial.execute(() -> {
                output = opened;
                if (opening.remove(this)) {
                    streaming.add(this);
                    guarded(this::sendFirstEvents);
                } else {
                    opened.end();
                }
            });
            return () -> serial.execute(() -> remove(this));
        }

        /** The feed may have advanced since the response was prepared. */
        private void sendFirstEvents() {
            Start<R> first = Objects.requireNonNull(start);
            start = null;
            Version<R> current = Objects.requireNonNull(version);
            if (!current.hasSamePermissions(first.version())) {
                throw Events.permissionsChanged();
            }
            byte[] delta = first.delta();
            if (delta == null || !current.continues(first.version())) {
                send(current.snapshot());
                return;
            }
            send(delta);
            if (current.index() != first.version().index()) {
                send(current.deltaFrom(first.version(), subject));
            }
        }

        void send(byte[] event) {
            Output open = Objects.requireNonNull(output);
            if (!behind && !open.offer(event)) {
                behind = true;
                open.whenDrained(() -> serial.execute(() -> guarded(this::catchUp)));
            }
        }

        private void catchUp() {
            if (streaming.contains(this)) {
                behind = false;
                send(Objects.requireNonNull(version).snapshot());
            }
        }

        /** Encoding can fail for lack of memory. The client must not mistake that for a quiet stream. */
        private void guarded(Runnable step) {
            try {
                step.run();
            } catch (RuntimeException failure) {
                end(Events.error(failure));
                remove(this);
            }
        }

        void end(byte[] error) {
            Output open = Objects.requireNonNull(output);
            open.offer(error);
            open.end();
        }
    }
}
