package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.members.ServerFailover;
import dev.praetor.server.route.ServerClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether any server responds. A slow read does not show that, because it may wait for another datacenter or
 * for the only frozen server. So a check probes the current server and then the others, in quick succession. If none
 * responds in time, an outage begins. It ends with the first response to a later probe or to any RPC.
 *
 * <p>Thread-safe. The lock is not held during callbacks.
 */
final class ServerOutage implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent.client");

    /** How long a check waits for one server before it also probes the next. */
    private static final Duration STAGGER = Duration.ofMillis(200);

    /** How long a check waits after its last probe. */
    private static final Duration LAST_WAIT = Duration.ofMillis(700);

    /** The average time between two rounds of probes during an outage. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    /** The result of a check. */
    enum Reach {
        CURRENT_SERVER,
        /** The current server did not respond, but another did and has become the current one. */
        OTHER_SERVER,
        NONE
    }

    private final ServerClient.Destination current;
    private final ServerFailover servers;
    private final ServerProbe probe;
    private final Clock clock;
    private final Timers timers;
    private final RandomGenerator random;

    @GuardedBy("this")
    private @Nullable Check running;

    @GuardedBy("this")
    private Timers.@Nullable Timeout retry;

    private volatile long beganAt;
    private volatile boolean ongoing;
    private volatile boolean closed;

    ServerOutage(
            ServerClient.Destination current,
            ServerFailover servers,
            ServerProbe probe,
            Clock clock,
            Timers timers,
            RandomGenerator random) {
        this.current = current;
        this.servers = servers;
        this.probe = probe;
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

    /** Returns a router that ends an outage when an RPC succeeds. */
    Router observing(Router router) {
        return new Router() {
            @Override
            public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
                Reply<RpcResponse<R>> reply = router.call(method, request, caller);
                // A server that cannot serve reads yet still responds to the other kinds.
                if (!ongoing || method.routing().kind() != Routing.Kind.LEADER) {
                    return reply;
                }
                return reply.map(response -> {
                    end();
                    return response;
                });
            }
        };
    }

    /** Starts a check, or joins the running one. Never fails. */
    Reply<Reach> check() {
        if (ongoing) {
            return Reply.of(Reach.NONE);
        }
        PendingReply<Reach> reply = new PendingReply<>();
        Check started = null;
        synchronized (this) {
            if (running == null) {
                started = new Check();
                running = started;
            }
            running.waiting.add(reply);
        }
        if (started != null) {
            started.probeFrom(currentFirst(), 0);
        }
        return reply;
    }

    private List<ServerAddress> currentFirst() {
        Set<ServerAddress> ordered = new LinkedHashSet<>();
        try {
            ordered.add(current.server());
        } catch (RpcException | TryAgainException none) {
            LOG.atDebug().log("no current server to probe");
        }
        ordered.addAll(servers.alternatives());
        return List.copyOf(ordered);
    }

    private void send(ServerAddress server, Consumer<Boolean> responded) {
        probe.send(server)
                .whenDone(outcome -> responded.accept(!(outcome instanceof Outcome.Failure<QueryMeta>(Throwable cause)
                        && ServerProbe.isUnanswered(cause))));
    }

    /** One round of probes. */
    private final class Check {

        /** Guarded by the enclosing object's lock. */
        private final List<PendingReply<Reach>> waiting = new ArrayList<>();

        private final AtomicInteger failures = new AtomicInteger();
        private final AtomicInteger started = new AtomicInteger();
        private final AtomicBoolean answered = new AtomicBoolean();

        void probeFrom(List<ServerAddress> order, int position) {
            if (failures.get() == order.size()) {
                finish(Reach.NONE);
                return;
            }
            if (answered.get() || position == order.size() || !started.compareAndSet(position, position + 1)) {
                return;
            }
            if (position + 1 < order.size()) {
                timers.schedule(STAGGER, () -> probeFrom(order, position + 1));
            } else {
                timers.schedule(LAST_WAIT, () -> finish(Reach.NONE));
            }
            ServerAddress server = order.get(position);
            send(server, responded -> {
                if (!responded) {
                    failures.incrementAndGet();
                    probeFrom(order, position + 1);
                } else if (answered.compareAndSet(false, true)) {
                    if (position > 0) {
                        servers.prefer(server);
                    }
                    finish(position == 0 ? Reach.CURRENT_SERVER : Reach.OTHER_SERVER);
                    end();
                }
            });
        }

        @SuppressWarnings("ReferenceEquality") // a check has no other identity
        private void finish(Reach reach) {
            synchronized (ServerOutage.this) {
                if (running != this) {
                    return;
                }
                running = null;
                if (reach == Reach.NONE && !ongoing) {
                    beganAt = clock.nanoTime();
                    ongoing = true;
                    scheduleRetry();
                    LOG.atWarn().log("no server responds; DNS uses its last known results");
                }
            }
            waiting.forEach(reply -> Tasks.run("server_outage", () -> reply.succeed(reach)));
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
        // One server at a time, so that a fleet does not open a connection to each of the servers that have just
        // returned.
        new Check().probeFrom(currentFirst(), 0);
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
