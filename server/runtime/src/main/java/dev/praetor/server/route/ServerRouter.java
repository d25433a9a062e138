package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.model.request.MinIndex;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.Ticket;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.LostIndexCheck;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.delivery.IndexEnvelope;
import dev.praetor.rpc.delivery.ServerClient;
import dev.praetor.server.dispatch.Deduplication;
import dev.praetor.server.dispatch.GuardedCalls;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.dispatch.Services;
import dev.praetor.server.phase.PhaseGate;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The last step of a server's request chain. Sends each RPC to the local services, the leader or another datacenter, as
 * {@link Placement} decides. Thread-safe.
 *
 * @param services this server's services
 * @param leader forwards to a remote leader; {@code null} for a standalone server
 * @param datacenters forwards to other datacenters
 * @param guard invokes the services with the caller's permissions
 */
public record ServerRouter(
        Services services,
        Placement placement,
        @Nullable ServerClient leader,
        DatacenterCalls datacenters,
        GuardedCalls guard,
        AppliedIndex applied,
        PhaseGate phase,
        Deduplication deduplication,
        CallObserver observer)
        implements Router {

    /** How long a former leader has to pass on a heartbeat that it received. */
    private static final Duration HEARTBEAT_GRACE = Duration.ofSeconds(1);

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
        Services.Registered<Q, R> registered;
        try {
            registered = services.find(method);
        } catch (RpcException rejection) {
            return Reply.failed(rejection);
        }
        Ticket ticket = caller.ticket();
        if (ticket != null && method.equals(StatusMethods.PING)) {
            return Reply.of(
                    RpcResponse.written(method.replyCodec().zero(), phase.isActive() ? deduplication.base() : 0));
        }
        if (ticket != null
                && !(method.routing().ticketed() && method.routing().targets(placement.datacenter(), request))) {
            // The ticket would be lost on the way.
            return Reply.failed(Deduplication.expired());
        }
        ServiceMethod<Q, R> endpoint = ticket == null ? registered.service() : deduplicated(registered, ticket);
        ServiceMethod<Q, R> service =
                method.routing().options() != null || caller.client().equals(WriteOrigin.UNKNOWN)
                        ? endpoint
                        : (write, permissions) ->
                                endpoint.call(write, permissions.from(caller.client(), caller.certifiedNode()));
        Supplier<Reply<RpcResponse<R>>> serve = () -> {
            Reply<RpcResponse<R>> reply =
                    observer.serve(method, request, () -> callLocally(service, method.routing(), request));
            return ticket != null || IndexEnvelope.isRequestedBy(request) ? reply.map(this::withWriteIndex) : reply;
        };
        Supplier<Reply<RpcResponse<R>>> local = () -> {
            if (!phase.serves(method, request)) {
                throw new TryAgainException(ErrorCode.NO_LEADER, PhaseGate.INACTIVE);
            }
            QueryOptions options = method.routing().optionsOf(request);
            if (options == null) {
                return serve.get();
            }
            MinIndex minIndex = options.minAppliedIndex();
            if (minIndex == null || applied.hasReached(minIndex.index())) {
                return alsoAtLeader(AppliedIndex.impliedBy(options), serve.get(), method, request, caller);
            }
            // Route the call again after the wait, because leadership may change meanwhile.
            Reply<Supplier<Reply<RpcResponse<R>>>> reached =
                    applied.await(minIndex.index()).map(_ -> () -> call(method, request, caller));
            Reply<RpcResponse<R>> reply = applied.unlessLost(minIndex.index(), reached, () -> Reply.of(serve))
                    .then(Supplier::get);
            return alsoAtLeader(minIndex.index(), reply, method, request, caller);
        };
        ServerClient leaderClient = leader;
        return placement.dispatch(
                method.routing(),
                request,
                local,
                leaderClient == null ? local : () -> callLeader(leaderClient, method, request, caller),
                datacenter -> {
                    observer.leftDatacenter();
                    return datacenters.call(datacenter, method, request, caller);
                });
    }

    /** Also sends a stale read to the leader if its index is ahead of this follower, because the index may be lost. */
    private <Q, R> Reply<RpcResponse<R>> alsoAtLeader(
            @Unsigned long index, Reply<RpcResponse<R>> waiting, Method<Q, R> method, Q request, Caller caller) {
        ServerClient leaderClient = leader;
        if (leaderClient == null
                || applied.hasReached(index)
                || method.routing().kind() != Routing.Kind.LEADER) {
            return waiting;
        }
        return applied.whileAhead(
                index,
                waiting,
                () -> placement.hold().canServe(false)
                        ? LostIndexCheck.retry()
                        : leaderClient.call(method, request, caller, this));
    }

    private <Q, R> ServiceMethod<Q, R> deduplicated(Services.Registered<Q, R> registered, Ticket ticket) {
        Function<? super Q, String> token =
                Objects.requireNonNull(registered.method().routing().token());
        return (write, permissions) -> deduplication.call(registered, write, permissions, ticket, token.apply(write));
    }

    /** An endpoint that skipped its write reports no index. The latest applied index then covers the write. */
    private <R> RpcResponse<R> withWriteIndex(RpcResponse<R> response) {
        return response.writeIndex() != 0 ? response : RpcResponse.written(response.value(), applied.get());
    }

    private <Q, R> Reply<RpcResponse<R>> callLocally(ServiceMethod<Q, R> service, Routing<Q> routing, Q request) {
        Function<? super Q, String> token = routing.token();
        if (token == null || routing.resolvesOwnToken()) {
            return guard.callWithoutToken(service, request);
        }
        QueryOptions options = routing.optionsOf(request);
        return options != null && options.minQueryIndex() != 0
                ? guard.blockingQuery(service, request, token.apply(request))
                : guard.call(service, request, token.apply(request));
    }

    private <Q, R> Reply<RpcResponse<R>> callLeader(
            ServerClient leaderClient, Method<Q, R> method, Q request, Caller caller) {
        return method.equals(AgentlessMethods.UPDATE)
                ? leaderClient.callOr(method, request, caller, _ -> abandonHeartbeat())
                : leaderClient.call(method, request, caller, this);
    }

    /**
     * Fails a forwarded heartbeat shortly after a leader change. The client sends its next one only after a response,
     * so waiting for a frozen leader could outlast the TTL. The server does not retry it: the first copy might still
     * arrive later, and overwrite a newer status.
     */
    private <T> Reply<T> abandonHeartbeat() {
        return placement
                .hold()
                .failAfter(
                        HEARTBEAT_GRACE,
                        new RpcException("The leader changed before it responded to the heartbeat; send it again"));
    }
}
