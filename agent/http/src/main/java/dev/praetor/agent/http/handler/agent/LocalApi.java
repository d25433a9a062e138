package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.CatalogRejectedException;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.Registrar;
import dev.praetor.agent.local.Requesters.Requester;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.OwnedInstances;
import dev.praetor.model.agentless.OwnedInstancesCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.auth.Permissions;
import java.io.UncheckedIOException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The dependencies of the local service and check endpoints. */
public record LocalApi(
        CommonParameters parameters,
        AclGuard guard,
        NodeIdentity node,
        LocalState state,
        Registrar registrar,
        AgentTokens tokens,
        ClusterApi cluster,
        Timers timers,
        RandomGenerator random) {

    static Reply<Response> emptyAfter(Reply<Done> done) {
        return done.map(nothing -> Response.empty())
                .otherwise(cause -> Reply.failed(
                        cause instanceof UncheckedIOException || cause instanceof CatalogRejectedException
                                ? new HttpError(500, String.valueOf(cause.getMessage()))
                                : cause));
    }

    /**
     * Returns the token to store with a registration. The default token is looked up instead, because it may be rotated. It
     * is stored only if the agent would otherwise forget it.
     */
    String tokenToStore(Request request) {
        String supplied = CommonParameters.suppliedToken(request.parameters(), request::header);
        return supplied.isEmpty() ? tokens.transientDefault() : supplied;
    }

    /** Runs an action with the permissions of the request's token. */
    Reply<Response> locally(Request request, Function<Permissions, Reply<Response>> action) {
        return guard.withPermissions(_ -> action).handle(request);
    }

    /** Like {@link #locally}, for changes that history attributes to the caller. */
    Reply<Response> writeLocally(Request request, Function<Permissions, Reply<Response>> action) {
        Requester requester = new Requester(
                parameters.token(request), parameters.caller(request).source());
        return locally(request, permissions -> state.requesters().callAs(requester, () -> action.apply(permissions)));
    }

    /**
     * Sends a write to the leader or runs it locally. Only the leader resolves the token of a write that it handles,
     * because a restarting server does not know every token yet.
     *
     * @param isLocal whether this agent holds the service or check itself
     */
    <Q> Reply<Response> write(
            Request request,
            boolean isLocal,
            Method<Q, Boolean> method,
            Function<WriteRequest, Q> call,
            Function<Permissions, Reply<Response>> local) {
        return isLocal || !cluster.isEnabled()
                ? writeLocally(request, local)
                : cluster.write(request, method, call, () -> writeLocally(request, local));
    }

    /**
     * Builds a response that may include cluster-owned instances.
     *
     * @param service empty for all services
     */
    Reply<Response> list(
            Request request,
            String service,
            boolean withChecks,
            BiFunction<OwnedInstances, Permissions, Response> response) {
        if (!cluster.isEnabled()) {
            return locally(request, permissions -> Reply.of(response.apply(OwnedInstancesCodec.ZERO, permissions)));
        }
        return cluster.list(request, service, withChecks)
                .then(owned -> locally(
                                request,
                                permissions -> Reply.by(cluster.executor(), () -> response.apply(owned, permissions)))
                        .map(built -> owned.instancesOrEmpty().isEmpty() ? built : ClusterApi.owned(built)));
    }

    /** Returns the node of an instance that is registered through this agent, or that will be. An empty ID means the agent. */
    public String nodeOf(String serviceId) {
        return cluster.isEnabled() && !serviceId.isEmpty() && !hasService(serviceId) ? Agentless.NODE : node.name();
    }

    boolean hasService(String id) {
        return state.snapshot().service(id) != null;
    }

    boolean hasCheck(String id) {
        return state.snapshot().check(id) != null;
    }

    /** Returns a local service, or throws a 404. */
    LocalService service(String id) {
        LocalService service = state.snapshot().service(id);
        if (service == null) {
            throw unknownService(id);
        }
        return service;
    }

    /** Returns a local check, or throws a 404. */
    LocalCheck check(String id) {
        LocalCheck check = state.snapshot().check(id);
        if (check == null) {
            throw unknownCheck(id);
        }
        return check;
    }

    static HttpError unknownService(String id) {
        return new HttpError(
                404, "Unknown service ID \"" + id + "\". Ensure that the service ID is passed, not the service name.");
    }

    static HttpError unknownCheck(String id) {
        return new HttpError(
                404, "Unknown check ID \"" + id + "\". Ensure that the check ID is passed, not the check name.");
    }
}
