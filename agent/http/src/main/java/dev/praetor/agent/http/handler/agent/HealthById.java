package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.agentless.OwnedInstance;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.auth.Permissions;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** {@code GET /v1/agent/health/service/id/<id>}. */
public record HealthById(LocalApi api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        String id = request.argumentText();
        if (id.isEmpty()) {
            throw new HttpError(500, "Missing serviceID");
        }
        api.parameters().rejectEnterprise(request);
        Supplier<Reply<Response>> local =
                () -> api.locally(request, permissions -> Reply.of(response(request, id, permissions)));
        if (api.hasService(id) || !api.cluster().isEnabled()) {
            return local.get();
        }
        return api.cluster().get(request, id, 0, Duration.ZERO).then(found -> {
            if (found.instancesOrEmpty().isEmpty()) {
                return local.get();
            }
            OwnedInstance owned = found.instancesOrEmpty().getFirst();
            return Reply.of(ClusterApi.owned(response(request, owned.service(), owned.checksOrEmpty())));
        });
    }

    private Response response(Request request, String id, Permissions permissions) {
        LocalSnapshot snapshot = api.state().snapshot();
        LocalService service = snapshot.service(id);
        if (service == null) {
            String reason = "ServiceId " + id + " not found";
            return AgentHealth.response(request, 404, reason, encode(AgentHealth.of(null, null)));
        }
        permissions.require(Resource.SERVICE, Access.READ, service.service().service());
        return response(request, service.service(), AgentHealth.checks(snapshot, id));
    }

    private Response response(Request request, NodeService service, List<HealthCheck> checks) {
        ServiceHealth health =
                AgentHealth.of(AgentServices.of(service, api.node().datacenter()), checks);
        String status = health.aggregatedStatus();
        return AgentHealth.response(request, AgentHealth.httpStatus(status), status, encode(health));
    }

    private static byte[] encode(ServiceHealth health) {
        return JsonWriter.encode(health, ServiceHealthCodec.INSTANCE);
    }
}
