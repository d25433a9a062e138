package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.Done;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.agentless.ClusterDeregistration;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.auth.Permissions;

/** {@code PUT /v1/agent/check/deregister/<id>}. */
public record CheckDeregister(LocalApi api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        api.parameters().rejectEnterprise(request);
        String id = request.argumentText();
        return api.write(
                request,
                api.hasCheck(id),
                AgentlessMethods.DEREGISTER,
                token -> new ClusterDeregistration("", "", id, token),
                permissions -> deregisterLocally(id, permissions));
    }

    private Reply<Response> deregisterLocally(String id, Permissions permissions) {
        LocalWrites.requireCheckWrite(permissions, api.check(id).check());
        Reply<Done> removal = api.registrar().deregisterCheck(id);
        if (removal == null) {
            throw LocalApi.unknownCheck(id);
        }
        return LocalApi.emptyAfter(removal);
    }
}
