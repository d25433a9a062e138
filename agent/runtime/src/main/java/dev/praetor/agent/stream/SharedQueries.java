package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.model.request.CatalogResponse;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.CachedEncodings;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.MethodRouter.Handler;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets identical blocking queries of one method share one RPC, so that a change is downloaded and decoded once. Other
 * queries pass through. So do consistent ones, whose result must be read after they began.
 *
 * <p>A watcher joins an RPC that ends no later than its own wait time. If that RPC times out without a change, the
 * watchers that have time left share the next one. Thread-safe. The lock is not held during callbacks.
 */
final class SharedQueries<R extends CatalogResponse> implements Handler<ServiceSpecificRequest, R> {

    /** How much later an RPC may end, so that watchers that arrive together share it in any order. */
    private static final Duration TOLERANCE = Duration.ofMillis(100);

    private final Handler<ServiceSpecificRequest, R> next;
    private final Predicate<ServiceSpecificRequest> isForwarded;
    private final QueryTimes times;
    private final Clock clock;

    /** The running RPCs, by their request without its wait time, and then by their deadline. */
    @GuardedBy("this")
    private final Map<ServiceSpecificRequest, TreeMap<Long, Rpc>> running = new HashMap<>();

    SharedQueries(
            Handler<ServiceSpecificRequest, R> next,
            Predicate<ServiceSpecificRequest> isForwarded,
            QueryTimes times,
            Clock clock) {
        this.next = next;
        this.isForwarded = isForwarded;
        this.times = times;
        this.clock = clock;
    }

    /** Guarded by the enclosing object's lock. */
    private final class Rpc {
        final long deadline;
        final Set<Watcher> watchers = new LinkedHashSet<>();
        Runnable cancel = () -> {};

        Rpc(long deadline) {
            this.deadline = deadline;
        }
    }

    /** Guarded by the enclosing object's lock. */
    private final class Watcher {
        final ServiceSpecificRequest key;
        final Caller caller;
        final long deadline;
        final PendingReply<RpcResponse<R>> reply = new PendingReply<>(() -> leave(this));

        @Nullable
        Rpc joined;

        boolean cancelled;

        Watcher(ServiceSpecificRequest key, Caller caller, long deadline) {
            this.key = key;
            this.caller = caller;
            this.deadline = deadline;
        }
    }

    @Override
    public Reply<RpcResponse<R>> call(ServiceSpecificRequest read, Caller caller) {
        if (read.options().minQueryIndex() == 0 || read.options().requireConsistent() || !isForwarded.test(read)) {
            return next.call(read, caller);
        }
        Duration wait = read.options().maxQueryTime();
        Watcher watcher = new Watcher(
                withWait(read, Duration.ZERO),
                caller,
                clock.nanoTime() + times.of(wait).toNanos());
        join(watcher, wait);
        return watcher.reply;
    }

    private static ServiceSpecificRequest withWait(ServiceSpecificRequest read, Duration wait) {
        QueryOptions options =
                QueryOptionsBuilder.from(read.options()).maxQueryTime(wait).build();
        return ServiceSpecificRequestBuilder.from(read).options(options).build();
    }

    private void join(Watcher watcher, Duration wait) {
        ServiceSpecificRequest key = watcher.key;
        Rpc rpc;
        synchronized (this) {
            if (watcher.cancelled) {
                return;
            }
            TreeMap<Long, Rpc> identical = running.computeIfAbsent(key, _ -> new TreeMap<>());
            Map.Entry<Long, Rpc> earlier = identical.floorEntry(watcher.deadline + TOLERANCE.toNanos());
            rpc = earlier == null ? identical.computeIfAbsent(watcher.deadline, Rpc::new) : earlier.getValue();
            rpc.watchers.add(watcher);
            watcher.joined = rpc;
            if (earlier != null) {
                return;
            }
        }
        Reply<RpcResponse<R>> reply = Reply.defer(() -> next.call(withWait(key, wait), watcher.caller));
        reply.whenDone(outcome -> completed(key, rpc, outcome));
        synchronized (this) {
            rpc.cancel = reply::cancel;
            if (!rpc.watchers.isEmpty()) {
                return;
            }
        }
        reply.cancel();
    }

    private void leave(Watcher watcher) {
        Runnable cancel;
        synchronized (this) {
            watcher.cancelled = true;
            Rpc rpc = watcher.joined;
            if (rpc == null || !rpc.watchers.remove(watcher) || !rpc.watchers.isEmpty()) {
                return;
            }
            remove(watcher.key, rpc);
            cancel = rpc.cancel;
        }
        cancel.run();
    }

    /** Returns the RPC's watchers, the most urgent first. */
    private synchronized List<Watcher> remove(ServiceSpecificRequest key, Rpc rpc) {
        running.computeIfPresent(key, (_, all) -> all.remove(rpc.deadline, rpc) && all.isEmpty() ? null : all);
        return rpc.watchers.stream()
                .sorted(Comparator.comparingLong(watcher -> watcher.deadline))
                .toList();
    }

    private void completed(ServiceSpecificRequest key, Rpc rpc, Outcome<RpcResponse<R>> outcome) {
        List<Watcher> watchers = remove(key, rpc);
        if (!(outcome instanceof Outcome.Success<RpcResponse<R>>(RpcResponse<R> response))) {
            watchers.forEach(watcher -> Tasks.run("stream_reader", () -> watcher.reply.complete(outcome)));
            return;
        }
        long now = clock.nanoTime();
        // A server that is behind times out with a lower index.
        boolean timedOut = now - rpc.deadline >= 0
                && Long.compareUnsigned(
                                response.value().meta().index(), key.options().minQueryIndex())
                        <= 0;
        RpcResponse<R> shared = watchers.size() > 1 && response.encodings().equals(Encodings.NONE)
                ? new RpcResponse<>(response.value(), new CachedEncodings())
                : response;
        for (Watcher watcher : watchers) {
            if (timedOut && watcher.deadline - now > 0) {
                join(watcher, Duration.ofNanos(watcher.deadline - now));
            } else {
                Tasks.run("stream_reader", () -> watcher.reply.succeed(shared));
            }
        }
    }
}
