package dev.praetor.agent.stream;

import dev.praetor.base.metrics.Sample;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The router that keeps DNS working while no server responds. It records the result of every stale read in
 * {@link OutageCopies}. When a read is slow or fails, {@link ServerOutage} decides whether to use that result.
 * After the first seconds of an outage no read waits for a server, so unknown names fail at once and cannot crowd out
 * known ones. Thread-safe.
 */
final class DnsFallback implements Router {

    /** How long a read may take before the agent checks for an outage. */
    private static final Duration PATIENCE = Duration.ofMillis(300);

    /** How often the agent checks again while the read is still running. */
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(1);

    /** Resolvers give up after about 5 seconds, and a read of a frozen datacenter must not cause probes for a minute. */
    private static final int RECHECKS = 3;

    /** The age up to which a copy is used as soon as an outage is detected. */
    private static final Duration RECENT = Duration.ofSeconds(30);

    /** How long into an outage other reads wait. The total stays below a resolver's usual timeout of 5 seconds. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final Router router;
    private final OutageCopies copies;
    private final ServerOutage outage;
    private final Clock clock;
    private final Timers timers;
    private final Sample fallbacks;
    private final BooleanSupplier forbidden;

    /** @param forbidden whether the ACL down policy rules out a fallback at the moment */
    DnsFallback(
            Router router,
            OutageCopies copies,
            ServerOutage outage,
            ClientReads.Context agent,
            BooleanSupplier forbidden) {
        this.forbidden = forbidden;
        this.router = router;
        this.copies = copies;
        this.outage = outage;
        clock = agent.clock();
        timers = agent.timers();
        fallbacks = agent.metrics().counter("dns.outage_reads");
        // Exports the series, so that an operator can confirm the alert on it before an outage.
        fallbacks.add(0);
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        QueryOptions options = method.routing().optionsOf(request);
        if (options == null || !options.allowStale() || forbidden.getAsBoolean()) {
            return router.call(method, request, caller);
        }
        DnsRead<Q, R> read = new DnsRead<>(method, request);
        if (outage.isOngoing()) {
            return afterGrace(read, () -> copies.lookUp(read, router, caller));
        }
        return HedgedRead.of(
                copies.lookUp(read, router, caller),
                PATIENCE,
                timers,
                failure -> checkForOutage(read, failure, RECHECKS));
    }

    /** @param failure the read's failure, or {@code null} if the read is still running */
    private <R> Reply<RpcResponse<R>> checkForOutage(DnsRead<?, R> read, @Nullable Throwable failure, int rechecks) {
        return outage.check().then(anyResponds -> {
            if (!anyResponds) {
                return failure == null ? afterGrace(read, PendingReply::new) : fromCopy(read);
            }
            if (failure != null) {
                return Reply.failed(failure);
            }
            // The read completes the reply itself, on another server if necessary, unless the last one fails too.
            Reply<RpcResponse<R>> running = new PendingReply<>();
            return rechecks == 0
                    ? running
                    : HedgedRead.of(running, RECHECK_INTERVAL, timers, _ -> checkForOutage(read, null, rechecks - 1));
        });
    }

    /** Waits for a server's response unless there is a recent copy, because the servers may only be pausing. */
    private <R> Reply<RpcResponse<R>> afterGrace(DnsRead<?, R> read, Supplier<Reply<RpcResponse<R>>> response) {
        Duration remaining = GRACE.minus(outage.age());
        return remaining.isPositive() && !hasRecentCopy(read)
                ? HedgedRead.of(response.get(), remaining, timers, _ -> fromCopy(read))
                : fromCopy(read);
    }

    private boolean hasRecentCopy(DnsRead<?, ?> read) {
        IndexedCopy.Result result = copies.current(read);
        return result != null && result.age(clock.nanoTime()).compareTo(RECENT) <= 0;
    }

    @SuppressWarnings("unchecked") // the method determines the response type
    private <R> Reply<RpcResponse<R>> fromCopy(DnsRead<?, R> read) {
        IndexedCopy.Result result = copies.current(read);
        if (result == null) {
            return Reply.failed(new RpcException(
                    "No server responds, and this name was not resolved in the past hour or has changed since"));
        }
        Duration age = result.age(clock.nanoTime());
        if (age.compareTo(read.options().maxStaleDuration()) > 0) {
            return Reply.failed(new RpcException("No server responds, and the last result is " + age.toSeconds()
                    + "s old, which exceeds dns_config.max_stale"));
        }
        fallbacks.increment();
        return Reply.of(new RpcResponse<>((R) result.value(), Encodings.NONE));
    }
}
