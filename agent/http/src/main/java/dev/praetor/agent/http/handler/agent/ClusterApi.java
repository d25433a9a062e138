package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.agentless.OwnedInstanceRequest;
import dev.praetor.model.agentless.OwnedInstances;
import dev.praetor.model.agentless.OwnedListRequest;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The part of a server's agent API that the leader serves. If the leader has the API off, or does not know an ID, the
 * request falls back to the local handler, which also produces the usual 404. Thread-safe.
 *
 * @param enabled whether to send anything to the leader
 * @param executor encodes lists, which may be large
 */
public record ClusterApi(Api api, BooleanSupplier enabled, Executor executor) {

    private static final List<Response.Header> OWNER = List.of(new Response.Header("X-Praetor-Owner", "cluster"));

    /** For an agent that has only local services. */
    public static ClusterApi off(Api api) {
        return new ClusterApi(api, () -> false, Runnable::run);
    }

    boolean isEnabled() {
        return enabled.getAsBoolean();
    }

    static Response owned(Response response) {
        return response.with(OWNER);
    }

    /** Sends a write to the leader. */
    <Q> Reply<Response> write(
            Request request,
            Method<Q, Boolean> method,
            Function<WriteRequest, Q> call,
            Supplier<Reply<Response>> local) {

        Q write = call.apply(new WriteRequest(api.parameters().token(request)));
        return call(request, method, write).then(done -> done ? Reply.of(owned(Response.empty())) : local.get());
    }

    /**
     * Reads an instance, if it exists.
     *
     * @param index the index to wait beyond, or 0
     */
    Reply<OwnedInstances> get(Request request, String id, long index, Duration wait) {
        return read(
                request,
                AgentlessMethods.GET,
                options -> new OwnedInstanceRequest(
                        "", id, options.minQueryIndex(index).maxQueryTime(wait).build()));
    }

    /**
     * Lists the instances that the token may read.
     *
     * @param service empty for all services
     */
    Reply<OwnedInstances> list(Request request, String service, boolean withChecks) {
        return read(
                request,
                AgentlessMethods.LIST,
                options -> new OwnedListRequest("", service, withChecks, options.build()));
    }

    /** An agent's reads work without a leader, so these fall back to this server's state. */
    private <Q> Reply<OwnedInstances> read(
            Request request, Method<Q, OwnedInstances> method, Function<QueryOptionsBuilder, Q> call) {
        String token = api.parameters().token(request);
        return call(request, method, call.apply(new QueryOptionsBuilder().token(token)))
                .otherwise(cause -> ErrorCode.of(cause) == ErrorCode.NO_LEADER
                        ? call(
                                request,
                                method,
                                call.apply(
                                        new QueryOptionsBuilder().token(token).allowStale(true)))
                        : Reply.failed(cause));
    }

    private <Q, R> Reply<R> call(Request request, Method<Q, R> method, Q call) {
        return api.praetorRouter()
                .call(method, call, api.parameters().caller(request))
                .map(RpcResponse::value)
                .otherwise(cause -> Reply.failed(asAgentError(cause)));
    }

    /** Strips the forwarding prefix from errors about the request, so that every server returns the same message. */
    private static Throwable asAgentError(Throwable cause) {
        ErrorCode code = ErrorCode.of(cause);
        return code.isDenial() || code == ErrorCode.CHECK_WITHOUT_TTL || code == ErrorCode.CONFLICT
                ? new RpcException(code, ErrorMessages.original(cause))
                : cause;
    }
}
