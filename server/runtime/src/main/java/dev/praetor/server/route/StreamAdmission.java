package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.server.dispatch.GuardedCalls;
import dev.praetor.server.dispatch.HeldPermissions;
import dev.praetor.server.dispatch.StreamTokens;
import dev.praetor.server.phase.PhaseGate;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Admits change streams. Any server serves them from its own state once it has caught up. Thread-safe. */
public final class StreamAdmission {

    private static final QueryOptions STALE =
            new QueryOptionsBuilder().allowStale(true).build();

    private static final Routing<DCSpecificRequest> ROUTING = Routing.openRead();

    private final BooleanSupplier active;
    private final Placement placement;
    private final GuardedCalls guard;
    private final StreamTokens tokens;

    /**
     * Creates an instance whose streams end when their token does.
     *
     * @param active whether this server's state may be served
     */
    public StreamAdmission(BooleanSupplier active, Placement placement, GuardedCalls guard, StreamTokens tokens) {
        this.active = active;
        this.tokens = tokens;
        this.placement = placement;
        this.guard = guard;
    }

    /**
     * Resolves the permissions under which a stream is served.
     *
     * @param datacenter the datacenter to read; empty for the local one
     * @param endListener notified when the permissions are no longer valid, possibly before the reply completes
     * @return fails with {@link RpcException} if the stream is rejected
     */
    public Reply<HeldPermissions> admit(String datacenter, String token, HeldPermissions.EndListener endListener) {
        Supplier<Reply<HeldPermissions>> local = () -> {
            if (!active.getAsBoolean()) {
                throw new TryAgainException(ErrorCode.NO_LEADER, PhaseGate.INACTIVE);
            }
            return tokens.hold(guard, token, endListener);
        };
        DCSpecificRequest request = new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", STALE);
        return placement.dispatch(
                ROUTING,
                request,
                local,
                () -> Reply.failed(unavailable()),
                other -> Reply.failed(new RpcException(ErrorCode.NO_PATH_TO_DATACENTER, DatacenterCalls.NO_PATH)));
    }

    /**
     * A stream cannot be forwarded. It waits for a server that is catching up, but not for a stalled disk, because its
     * client falls back to blocking queries only after the rejection.
     */
    private RuntimeException unavailable() {
        return placement.hold().isBypassed()
                ? new RpcException(ErrorCode.NO_LEADER, LeaderHold.NO_LEADER)
                : new TryAgainException(ErrorCode.NO_LEADER, LeaderHold.NO_LEADER);
    }
}
