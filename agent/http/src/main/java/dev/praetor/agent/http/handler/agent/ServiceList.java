package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.agentless.OwnedInstances;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceSelectors;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.Maps;
import dev.praetor.protocol.auth.Permissions;
import java.util.Map;
import java.util.TreeMap;

/** {@code GET /v1/agent/services}: all services of this agent by ID. */
public record ServiceList(LocalApi api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        api.parameters().rejectEnterprise(request);
        return api.list(request, "", false, (owned, permissions) -> {
            Filter<NodeService> filter = CommonParameters.filter(request, NodeServiceSelectors.ALL);
            return response(owned, filter, permissions);
        });
    }

    private Response response(OwnedInstances owned, Filter<NodeService> filter, Permissions permissions) {
        Map<String, NodeService> services = new TreeMap<>(Maps::compare);
        owned.instancesOrEmpty()
                .forEach(instance -> services.put(instance.service().id(), instance.service()));
        api.state().snapshot().services().forEach((id, local) -> services.put(id, local.service()));
        JsonWriter out = new JsonWriter();
        boolean hidden = owned.meta().resultsFilteredByAcls();
        out.beginObject();
        for (NodeService service : services.values()) {
            if (!permissions.allows(Resource.SERVICE, Access.READ, service.service())) {
                hidden = true;
            } else if (filter.test(AgentServices.selectable(service))) {
                out.mapKey(service.id());
                out.value(AgentServices.of(service, api.node().datacenter()), AgentServiceCodec.INSTANCE);
            }
        }
        out.endObject();
        return QueryMetaHeaders.filtered(Response.json(out.toByteArray()), permissions, hidden);
    }
}
