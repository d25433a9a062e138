package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.Done;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.agentless.ClusterDeregistration;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.auth.Permissions;

/** {@code PUT /v1/agent/service/deregister/<id>}. */
public record ServiceDeregister(LocalApi api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        api.parameters().rejectEnterprise(request);
        String id = request.argumentText();
        return api.write(
                request,
                api.hasService(id),
                AgentlessMethods.DEREGISTER,
                token -> new ClusterDeregistration("", id, "", token),
                permissions -> deregisterLocally(id, permissions));
    }

    private Reply<Response> deregisterLocally(String id, Permissions permissions) {
        LocalWrites.requireServiceWrite(permissions, api.service(id).service().service());
        Reply<Done> removal = api.registrar().deregisterService(id);
        if (removal == null) {
            throw LocalApi.unknownService(id);
        }
        return LocalApi.emptyAfter(removal);
    }
}
