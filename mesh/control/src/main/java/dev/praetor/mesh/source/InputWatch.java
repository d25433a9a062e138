package dev.praetor.mesh.source;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.QueryPacing;
import dev.praetor.base.time.Timers;
import dev.praetor.envoy.resource.Key;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.mesh.graph.Result;
import dev.praetor.mesh.graph.Watch;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.MonotonicReads;
import dev.praetor.protocol.UnsupportedMethods;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one input up to date with consecutive queries. While they fail, the input keeps its last value unless access
 * was denied. Confined to the graph's executor.
 */
final class InputWatch<R, T> implements Watch {

    private static final Logger LOG = LoggerFactory.getLogger("agent.proxycfg");

    private static final Duration MAX_WAIT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(15));

    /** Both sides log an error for each call of a method that the server lacks. */
    private static final Duration UNKNOWN_METHOD_INTERVAL = Duration.ofMinutes(5);

    /** Limits the cost of an index that keeps moving while the value stays the same. */
    private static final Duration IRRELEVANT_CHANGE_INTERVAL = Duration.ofMillis(50);

    /** How long a proxy waits for an input that may come from another datacenter. A silent one returns no error. */
    static final Duration REMOTE_DEADLINE = Duration.ofSeconds(3);

    /** What all watches of a graph share. */
    record Context(Executor executor, SharedTokens tokens, Clock clock, Timers timers, RandomGenerator random) {}

    /** Describes an input that is still loading because its query fails. */
    private record Retrying(Key<?> input, String error) implements Key<Object> {
        @Override
        public String describe() {
            return input.describe() + " (" + error + ")";
        }
    }

    private final Key<?> key;
    private final InputQuery<R, T> query;
    private final Consumer<Result<T>> sink;
    private final Context context;
    private final MonotonicReads<R> reads;
    private final QueryPacing pacing = new QueryPacing(BACKOFF);
    private @Nullable Result<T> latest;
    private Runnable cancel = () -> {};
    private boolean closed;

    private InputWatch(Key<?> key, InputQuery<R, T> query, Consumer<Result<T>> sink, Context context) {
        this.key = key;
        this.query = query;
        this.sink = sink;
        this.context = context;
        reads = new MonotonicReads<>(query.send(), query.index() == null ? _ -> 0 : query.index());
    }

    static <R, T> Watch start(Key<?> key, InputQuery<R, T> query, Consumer<Result<T>> sink, Context context) {
        InputWatch<R, T> watch = new InputWatch<>(key, query, sink, context);
        watch.send();
        if (query.timeout() == InputQueries.NO_PATIENCE) {
            context.timers().schedule(REMOTE_DEADLINE, () -> context.executor().execute(watch::stopWaiting));
        }
        return watch;
    }

    /**
     * Lets proxies start without the input, while its query continues. The input fails instead of becoming empty, so a
     * proxy that has reconnected keeps its endpoints.
     */
    private void stopWaiting() {
        if (!closed && latest == null) {
            latest = Result.failed("failed to read the " + key.describe() + ": no response within "
                    + REMOTE_DEADLINE.toSeconds() + "s");
            sink.accept(latest);
        }
    }

    private void send() {
        if (closed) {
            return;
        }
        String token = context.tokens().current();
        long started = context.clock().nanoTime();
        Reply<Optional<R>> reply = Reply.of(options(token))
                .then(reads::read)
                .then(response -> context.tokens()
                        .stillBelongs(token)
                        .map(belongs -> belongs ? Optional.of(response) : Optional.empty()));
        cancel = reply::cancel;
        reply.whenDone(outcome -> context.executor().execute(() -> completed(outcome, token, started)));
    }

    private QueryOptions options(String token) {
        return new QueryOptionsBuilder()
                .token(token)
                .minQueryIndex(pacing.index())
                .maxQueryTime(MAX_WAIT)
                .allowStale(true)
                // Lets a client agent serve even the first health query from its stream.
                .useCache(true)
                .build();
    }

    private void completed(Outcome<Optional<R>> outcome, String token, long started) {
        if (closed) {
            return;
        }
        switch (outcome) {
            case Outcome.Success<Optional<R>>(Optional<R> response)
            when response.isPresent() -> {
                try {
                    responded(response.get(), Duration.ofNanos(context.clock().nanoTime() - started));
                } catch (RuntimeException e) {
                    Tasks.failed("xds_input", e);
                    failed(e, token);
                }
            }
            case Outcome.Success<Optional<R>> _ -> {
                context.tokens().suspect(token);
                sendAfter(BACKOFF.first());
            }
            case Outcome.Failure<Optional<R>>(Throwable cause) -> failed(cause, token);
        }
    }

    private void responded(R response, Duration took) {
        Result<T> result = query.reduce().apply(response);
        boolean changed = !result.equals(latest);
        if (changed) {
            latest = result;
            sink.accept(result);
        }
        if (query.index() == null) {
            pacing.reset();
            sendAfter(POLL_INTERVAL);
            return;
        }
        long returned = query.index().applyAsLong(response);
        boolean irrelevant = !changed && returned != pacing.index();
        sendAfter(pacing.responded(returned, took, irrelevant ? IRRELEVANT_CHANGE_INTERVAL : Duration.ZERO));
    }

    private void failed(Throwable cause, String token) {
        String error = String.valueOf(cause.getMessage());
        T fallback = query.fallback();
        if (fallback != null
                && (UnsupportedMethods.isCause(cause) || ErrorCode.of(cause) == ErrorCode.PEERING_DISABLED)) {
            if (!(latest instanceof Result.Available<T>)) {
                latest = Result.of(fallback);
                sink.accept(latest);
            }
            Duration delay = pacing.failedKeepingIndex(context.random());
            sendAfter(ErrorCode.of(cause) == ErrorCode.UNKNOWN_METHOD ? UNKNOWN_METHOD_INTERVAL : delay);
            return;
        }
        Status.Code code = RpcStatuses.of(cause).code();
        boolean denied = code == Status.Code.PERMISSION_DENIED;
        if (denied || code == Status.Code.UNAUTHENTICATED) {
            context.tokens().suspect(token);
        }
        if (pacing.failures() == 0) {
            LOG.atWarn()
                    .addKeyValue("input", key.describe())
                    .addKeyValue("error", error)
                    .log("failed to read proxy configuration; retrying");
        }
        if (!denied && latest instanceof Result.Available<T>) {
            sendAfter(pacing.failedKeepingIndex(context.random()));
            return;
        }
        Duration delay = pacing.failed(context.random());
        latest = denied || pacing.failures() > query.timeout()
                ? Result.failed("failed to read the " + key.describe() + ": " + error)
                : Result.waitingFor(new Retrying(key, error));
        sink.accept(latest);
        sendAfter(delay);
    }

    private void sendAfter(Duration pause) {
        if (pause.isPositive()) {
            cancel = context.timers().schedule(pause, () -> context.executor().execute(this::send))::cancel;
        } else {
            send();
        }
    }

    @Override
    public void close() {
        closed = true;
        cancel.run();
    }
}
