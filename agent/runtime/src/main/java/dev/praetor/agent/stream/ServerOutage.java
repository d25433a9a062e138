package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.limit.Calls;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows whether no server responds. A slow read does not show that, because it may wait for another datacenter or for
 * the only frozen server. So an outage begins when a check finds no server. It ends with the first response to a later
 * check or to any RPC.
 *
 * <p>Thread-safe. The lock is not held during callbacks.
 */
final class ServerOutage implements Calls.Observer, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent.client");

    /** The average time between two checks during an outage. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final Supplier<Reply<Boolean>> anyResponds;
    private final Clock clock;
    private final Timers timers;
    private final RandomGenerator random;

    @GuardedBy("this")
    private Timers.@Nullable Timeout retry;

    private volatile long beganAt;
    private volatile boolean ongoing;
    private volatile boolean closed;

    /** @param anyResponds probes the servers, and never fails */
    ServerOutage(Supplier<Reply<Boolean>> anyResponds, Clock clock, Timers timers, RandomGenerator random) {
        this.anyResponds = anyResponds;
        this.clock = clock;
        this.timers = timers;
        this.random = random;
    }

    boolean isOngoing() {
        return ongoing;
    }

    /** Returns the time since the current or last outage began. */
    Duration age() {
        return Duration.ofNanos(clock.nanoTime() - beganAt);
    }

    /** Ends an outage. A server that cannot serve reads yet still responds to the other kinds of RPC. */
    @Override
    public <Q> void responded(Method<Q, ?> method, Q request, RpcResponse<?> response) {
        if (ongoing && method.routing().kind() == Routing.Kind.LEADER) {
            end();
        }
    }

    /** Returns whether any server responds. Never fails. */
    Reply<Boolean> check() {
        return ongoing ? Reply.of(false) : probe();
    }

    /** The result counts even if the read that asked for it is canceled. */
    private Reply<Boolean> probe() {
        PendingReply<Boolean> reply = new PendingReply<>();
        anyResponds.get().whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<Boolean>(Boolean any) && any) {
                end();
            } else {
                begin();
            }
            reply.complete(outcome);
        });
        return reply;
    }

    private synchronized void begin() {
        if (!ongoing) {
            beganAt = clock.nanoTime();
            ongoing = true;
            scheduleRetry();
            LOG.atWarn().log("no server responds; DNS uses its last known results");
        }
    }

    private synchronized void scheduleRetry() {
        if (retry != null) {
            retry.cancel();
        }
        long interval = RETRY_INTERVAL.toMillis();
        retry = timers.schedule(Duration.ofMillis(interval / 2 + random.nextLong(interval)), this::retry);
    }

    private void retry() {
        if (!ongoing || closed) {
            return;
        }
        scheduleRetry();
        probe().whenDone(_ -> {});
    }

    private synchronized void end() {
        if (ongoing) {
            ongoing = false;
            LOG.atInfo().log("a server responds again; DNS no longer uses its last known results");
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
