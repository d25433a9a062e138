package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.Done;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.agentless.ClusterDeregistration;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.auth.Permissions;
import java.util.function.Function;

/** {@code PUT /v1/agent/check/deregister/<id>}. */
public final class CheckDeregister implements LocalHandler {

    private final LocalApi api;

    public CheckDeregister(LocalApi api) {
        this.api = api;
    }

    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        api.parameters().rejectEnterprise(request);
        String id = request.argumentText();
        return permissions -> api.cluster()
                .write(
                        request,
                        api.hasCheck(id),
                        AgentlessMethods.DEREGISTER,
                        token -> new ClusterDeregistration("", "", id, token),
                        () -> deregisterLocally(id, permissions));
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
