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
import dev.praetor.model.agentless.OwnedInstances;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.wire.JsonWriter;
import java.util.ArrayList;
import java.util.List;

/** {@code GET /v1/agent/health/service/name/<name>}: all local instances. The worst instance determines the status. */
public record HealthByName(LocalApi api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        String name = request.argumentText();
        if (name.isEmpty()) {
            throw new HttpError(500, "Missing service Name");
        }
        api.parameters().rejectEnterprise(request);
        return api.list(request, name, true, (owned, permissions) -> {
            permissions.require(Resource.SERVICE, Access.READ, name);
            return response(request, name, owned);
        });
    }

    private Response response(Request request, String name, OwnedInstances owned) {
        LocalSnapshot snapshot = api.state().snapshot();
        List<ServiceHealth> instances = new ArrayList<>();
        String datacenter = api.node().datacenter();
        for (LocalService service : snapshot.services().values()) {
            if (service.service().service().equals(name)) {
                instances.add(AgentHealth.of(
                        AgentServices.of(service.service(), datacenter), AgentHealth.checks(snapshot, service.id())));
            }
        }
        for (OwnedInstance instance : owned.instancesOrEmpty()) {
            if (snapshot.service(instance.service().id()) == null) {
                instances.add(
                        AgentHealth.of(AgentServices.of(instance.service(), datacenter), instance.checksOrEmpty()));
            }
        }
        String worst =
                instances.stream().map(ServiceHealth::aggregatedStatus).reduce(HealthCheck.PASSING, AgentHealth::worse);
        byte[] json = encode(instances);
        if (instances.isEmpty()) {
            return AgentHealth.response(request, 404, "ServiceName " + name + " Not Found", json);
        }
        return AgentHealth.response(request, AgentHealth.httpStatus(worst), worst, json);
    }

    private static byte[] encode(List<ServiceHealth> instances) {
        JsonWriter out = new JsonWriter();
        out.list(instances, ServiceHealthCodec.INSTANCE);
        return out.toByteArray();
    }
}
