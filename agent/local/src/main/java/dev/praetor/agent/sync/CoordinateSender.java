package dev.praetor.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.acl.AclDenial;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.coordinate.CoordinateUpdateRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CoordinateMethods;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends this node's network coordinate to the servers every 15 to 30 s (semantics.md 7.2). Thread-safe. */
public final class CoordinateSender implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final NodeIdentity node;
    private final Supplier<Coord> coordinate;
    private final Router router;
    private final Supplier<String> agentToken;
    private final Timers timers;
    private final RandomGenerator random;

    @GuardedBy("this")
    private Timers.@Nullable Timeout next;

    @GuardedBy("this")
    private boolean closed;

    /**
     * Creates a sender that is idle until started.
     *
     * @param coordinate supplies the current coordinate
     * @param random must be thread-safe
     */
    public CoordinateSender(
            NodeIdentity node,
            Supplier<Coord> coordinate,
            Router router,
            Supplier<String> agentToken,
            Timers timers,
            RandomGenerator random) {
        this.node = node;
        this.coordinate = coordinate;
        this.router = router;
        this.agentToken = agentToken;
        this.timers = timers;
        this.random = random;
    }

    /** Schedules the first update. */
    public synchronized void start() {
        if (!closed) {
            next = timers.schedule(INTERVAL.plusNanos(random.nextLong(INTERVAL.toNanos())), this::send);
        }
    }

    private void send() {
        if (!Tasks.run("coordinate_update", this::sendUpdate)) {
            start();
        }
    }

    private void sendUpdate() {
        String token = agentToken.get();
        CoordinateUpdateRequest request = new CoordinateUpdateRequest(
                node.datacenter(), node.name(), "", coordinate.get(), new WriteRequest(token));
        router.call(CoordinateMethods.UPDATE, request, Caller.SELF).whenDone(this::sent);
    }

    private void sent(Outcome<RpcResponse<Nothing>> outcome) {
        if (outcome instanceof Outcome.Failure<RpcResponse<Nothing>>(Throwable cause)) {
            AclDenial denial = AclDenial.of(cause);
            if (denial == null) {
                LOG.atError().addKeyValue("error", cause.getMessage()).log("Coordinate update error");
            } else {
                LOG.atWarn().addKeyValue("accessorID", denial.accessor()).log("Coordinate update blocked by ACLs");
            }
        }
        start();
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (next != null) {
            next.cancel();
        }
    }
}
