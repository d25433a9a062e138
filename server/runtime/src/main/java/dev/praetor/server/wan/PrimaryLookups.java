package dev.praetor.server.wan;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.error.Obstacle;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.delivery.PeerClient;
import dev.praetor.rpc.delivery.ServerProbe;
import dev.praetor.rpc.select.Detours;
import dev.praetor.rpc.select.Rejection;
import dev.praetor.rpc.select.ServerHealth;
import dev.praetor.server.members.GossipServers;
import dev.praetor.server.members.ServerMember;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Sends a secondary server's token lookups to the primary datacenter, through another local server if this one cannot reach
 * it. Moving the client's request would not be enough: the down policy filters many results without an error, and every write
 * needs the leader. The other server only forwards the lookup, so it cannot loop. Thread-safe.
 */
public final class PrimaryLookups implements Router {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Router direct;
    private final PeerClient client;
    private final Detours detours;

    /** @param peers the other live servers of the local datacenter */
    public PrimaryLookups(
            Router direct, CallClient calls, Supplier<List<ServerMember>> peers, ServerHealth.Context context) {
        this.direct = direct;
        client = new PeerClient(calls);
        detours = new Detours(
                new GossipServers(peers, () -> 1, _ -> false, context.random(), () -> {}),
                new ServerProbe(calls),
                context,
                (_, _) -> {});
    }

    /** The request must be a read that names the primary datacenter. */
    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        return direct.call(method, request, caller)
                .otherwise(cause -> isUnreachable(cause)
                        ? viaPeer(method, request, cause, Rejection.MAX_MOVES)
                        : Reply.failed(cause));
    }

    private <Q, R> Reply<RpcResponse<R>> viaPeer(Method<Q, R> method, Q request, Throwable failure, int movesLeft) {
        if (movesLeft == 0) {
            return Reply.failed(failure);
        }
        var rejection =
                new Rejection(Obstacle.CUT_OFF, method.routing().datacenter().apply(request));
        return detours.substitute(null, rejection).then(peer -> {
            if (peer.isEmpty()) {
                return Reply.failed(failure);
            }
            return client.call(peer.get(), method, request, TIMEOUT)
                    .map(response -> new RpcResponse<>(response, Encodings.NONE))
                    .otherwise(cause -> {
                        RpcException error = RpcException.prefixed(ErrorMessages.FORWARDED, cause);
                        boolean rejected = cause instanceof RemoteException remote && remote.obstacle(true) != null;
                        if (!rejected && !isUnreachable(cause)) {
                            return Reply.failed(error);
                        }
                        detours.failed(peer.get());
                        return viaPeer(method, request, error, movesLeft - 1);
                    });
        });
    }

    private static boolean isUnreachable(Throwable failure) {
        ErrorCode code = ErrorCode.of(failure);
        return code == ErrorCode.OTHER || code == ErrorCode.NO_PATH_TO_DATACENTER;
    }
}
