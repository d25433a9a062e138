package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.Done;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.agentless.ClusterDeregistration;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.auth.Permissions;
import java.util.function.Function;

/** {@code PUT /v1/agent/service/maintenance/<id>}. */
public record ServiceMaintenance(LocalApi api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        String id = request.requiredArgument("Missing service ID");
        MaintenanceParameters maintenance = MaintenanceParameters.of(request);
        api.parameters().rejectEnterprise(request);

        Function<Permissions, Reply<Response>> local = permissions -> setLocally(request, id, maintenance, permissions);

        return maintenance.enable()
                ? api.write(
                        request,
                        api.hasService(id),
                        AgentlessMethods.REGISTER,
                        token -> ClusterRegistrations.ofMaintenance(id, maintenance.reason(), token),
                        local)
                : api.write(
                        request,
                        api.hasService(id),
                        AgentlessMethods.DEREGISTER,
                        token -> new ClusterDeregistration("", id, HealthCheck.SERVICE_MAINTENANCE + id, token),
                        local);
    }

    private Reply<Response> setLocally(
            Request request, String id, MaintenanceParameters maintenance, Permissions permissions) {
        LocalWrites.requireServiceWrite(permissions, api.service(id).service().service());
        Reply<Done> change = api.registrar()
                .serviceMaintenance(id, maintenance.enable(), maintenance.reason(), api.tokenToStore(request));
        if (change == null) {
            throw LocalApi.unknownService(id);
        }
        return LocalApi.emptyAfter(change);
    }
}
