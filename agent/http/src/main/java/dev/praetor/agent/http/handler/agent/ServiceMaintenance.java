package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.Done;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.auth.Permissions;
import java.util.function.Function;

/** {@code PUT /v1/agent/service/maintenance/<id>}. */
public final class ServiceMaintenance implements LocalHandler {

    private final LocalApi api;

    public ServiceMaintenance(LocalApi api) {
        this.api = api;
    }

    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        String id = request.requiredArgument("Missing service ID");
        MaintenanceParameters maintenance = MaintenanceParameters.of(request);
        api.parameters().rejectEnterprise(request);
        return permissions -> {
            LocalWrites.requireServiceWrite(
                    permissions, api.service(id).service().service());
            Reply<Done> change = api.registrar()
                    .serviceMaintenance(id, maintenance.enable(), maintenance.reason(), api.token(request));
            if (change == null) {
                throw LocalApi.unknownService(id);
            }
            return LocalApi.emptyAfter(change);
        };
    }
}
