package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.Registrar;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import java.util.random.RandomGenerator;

/** The dependencies of the local service and check endpoints. */
public record LocalApi(
        CommonParameters parameters,
        AclGuard guard,
        NodeIdentity node,
        LocalState state,
        Registrar registrar,
        ClusterApi cluster,
        Timers timers,
        RandomGenerator random) {

    static Reply<Response> emptyAfter(Reply<Done> done) {
        return done.map(nothing -> Response.empty());
    }

    String token(Request request) {
        return parameters.token(request);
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
