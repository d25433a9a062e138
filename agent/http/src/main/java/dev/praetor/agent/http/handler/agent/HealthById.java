package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.auth.Permissions;
import java.util.List;
import java.util.function.Function;

/** {@code GET /v1/agent/health/service/id/<id>}. */
public final class HealthById implements LocalHandler {

    private final LocalApi api;

    public HealthById(LocalApi api) {
        this.api = api;
    }

    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        String id = request.argumentText();
        if (id.isEmpty()) {
            throw new HttpError(500, "Missing serviceID");
        }
        api.parameters().rejectEnterprise(request);
        return permissions -> Reply.of(response(request, id, permissions));
    }

    private Response response(Request request, String id, Permissions permissions) {
        LocalSnapshot snapshot = api.state().snapshot();
        LocalService service = snapshot.service(id);
        if (service == null) {
            String reason = "ServiceId " + id + " not found";
            return AgentHealth.response(request, 404, reason, encode(AgentHealth.of(null, null)));
        }
        permissions.require(Resource.SERVICE, Access.READ, service.service().service());
        List<LocalCheck> checks = AgentHealth.checks(snapshot, id);
        ServiceHealth health =
                AgentHealth.of(AgentServices.of(service, api.node().datacenter()), checks);
        String status = health.aggregatedStatus();
        return AgentHealth.response(request, AgentHealth.httpStatus(status), status, encode(health));
    }

    private static byte[] encode(ServiceHealth health) {
        return JsonWriter.encode(health, ServiceHealthCodec.INSTANCE);
    }
}
