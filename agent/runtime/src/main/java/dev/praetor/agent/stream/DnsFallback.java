package dev.praetor.agent.stream;

import dev.praetor.base.metrics.Sample;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.request.CatalogResponse;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The router that keeps DNS working while no server responds. It records the result of every stale read in
 * {@link LastResults}. When a repeated read is slow or fails, {@link ServerOutage} decides whether to use that result.
 * During an outage no read waits for a server, so unknown names fail at once and cannot crowd out known ones.
 * Thread-safe.
 */
final class DnsFallback implements Router {

    /** How long a read may take before the agent checks for an outage. */
    private static final Duration PATIENCE = Duration.ofMillis(300);

    private final Router router;
    private final LastResults results;
    private final ServerOutage outage;
    private final Clock clock;
    private final Timers timers;
    private final Sample fallbacks;

    DnsFallback(Router router, LastResults results, ServerOutage outage, ClientReads.Context agent) {
        this.router = router;
        this.results = results;
        this.outage = outage;
        clock = agent.clock();
        timers = agent.timers();
        fallbacks = agent.metrics().counter("dns.outage_reads");
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        QueryOptions options = method.routing().optionsOf(request);
        if (options == null || !options.allowStale()) {
            return router.call(method, request, caller);
        }
        LastResults.Key key = new LastResults.Key(method.name(), withoutClient(request), options.token());
        if (outage.isOngoing()) {
            return lastResult(key, options);
        }
        LastResults.Result previous = results.get(key);
        Supplier<Reply<RpcResponse<R>>> read =
                () -> router.call(method, request, caller).peek(outcome -> record(key, outcome, previous));
        if (previous == null && !(request instanceof NodeSpecificRequest)) {
            return read.get();
        }
        return HedgedRead.of(
                read.get(),
                PATIENCE,
                timers,
                failure -> outage.check().then(reach -> switch (reach) {
                    case NONE -> lastResult(key, options);
                    case OTHER_SERVER -> read.get();
                    // The read itself will complete the reply, unless it has already failed.
                    case CURRENT_SERVER -> failure == null ? new PendingReply<>() : Reply.failed(failure);
                }));
    }

    /** A prepared query names the DNS client, which affects only the order. Its last result serves every client. */
    private static Object withoutClient(Object request) {
        return request instanceof PreparedQueryExecuteRequest query
                ? new PreparedQueryExecuteRequest(
                        query.datacenter(),
                        query.queryIdOrName(),
                        query.limit(),
                        query.connect(),
                        QuerySourceCodec.ZERO,
                        query.agent(),
                        query.options())
                : request;
    }

    private <R> void record(
            LastResults.Key key, Outcome<RpcResponse<R>> outcome, LastResults.@Nullable Result previous) {
        switch (outcome) {
            case Outcome.Success<RpcResponse<R>>(RpcResponse<R> response) ->
                results.put(key, Objects.requireNonNull(response.value()), previous);
            case Outcome.Failure<RpcResponse<R>>(Throwable cause) -> {
                if (ErrorCode.of(cause).isAclNotFound()) {
                    results.forget(key.token());
                } else if (!ServerProbe.isUnanswered(cause) && ErrorCode.of(cause) != ErrorCode.RATE_LIMITED) {
                    results.remove(key);
                }
            }
        }
    }

    @SuppressWarnings("unchecked") // the method in the key determines the response type
    private <R> Reply<RpcResponse<R>> lastResult(LastResults.Key key, QueryOptions options) {
        LastResults.Result last = results.get(key);
        if (last == null && key.request() instanceof NodeSpecificRequest lookup) {
            last = results.findNode(lookup);
        }
        if (last == null) {
            return Reply.failed(
                    new RpcException("No server responds, and this name was not resolved in the past hour"));
        }
        Duration age = lastContact(last.value()).plusNanos(clock.nanoTime() - last.receivedAt());
        if (age.compareTo(options.maxStaleDuration()) > 0) {
            return Reply.failed(new RpcException("No server responds, and the last result is " + age.toSeconds()
                    + "s old, which exceeds dns_config.max_stale"));
        }
        fallbacks.increment();
        return Reply.of(new RpcResponse<>((R) last.value(), Encodings.NONE));
    }

    private static Duration lastContact(Object value) {
        return switch (value) {
            case CatalogResponse response -> response.meta().lastContact();
            case PreparedQueryExecuteResponse response -> response.meta().lastContact();
            default -> Duration.ZERO;
        };
    }
}
