package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.protocol.auth.Permissions;
import java.util.function.Function;

/** {@code PUT /v1/agent/maintenance}. */
public record NodeMaintenance(LocalApi api) implements LocalHandler {

    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        MaintenanceParameters maintenance = MaintenanceParameters.of(request);
        return permissions -> {
            permissions.require(Resource.NODE, Access.WRITE, api.node().name());
            return LocalApi.emptyAfter(api.registrar()
                    .nodeMaintenance(maintenance.enable(), maintenance.reason(), api.tokenToStore(request)));
        };
    }
}
