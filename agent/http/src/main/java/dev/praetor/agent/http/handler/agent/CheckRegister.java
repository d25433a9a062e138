package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.DefinitionRejectedException;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.UnknownServiceException;
import dev.praetor.base.reply.Reply;
import dev.praetor.check.CheckDefinition;
import dev.praetor.check.CheckDefinitionCodec;
import dev.praetor.check.CheckRules;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.auth.Permissions;

/** {@code PUT /v1/agent/check/register}: responds after the check is synced to the catalog. */
public record CheckRegister(LocalApi api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        api.parameters().rejectEnterprise(request);
        CheckDefinition definition = Bodies.read(request, CheckDefinitionCodec.INSTANCE, JsonMode.STRICT);
        if (definition.name().isEmpty()) {
            throw new HttpError(400, "Missing check name");
        }
        if (!CheckRules.isStatus(definition.status())) {
            throw new HttpError(400, "Bad check status");
        }

        boolean isLocal = definition.serviceId().isEmpty()
                ? api.hasCheck(definition.effectiveId())
                : api.hasService(definition.serviceId());
        return api.write(
                request,
                isLocal,
                AgentlessMethods.REGISTER,
                token -> {
                    requireValid(definition);
                    return ClusterRegistrations.ofCheck(definition, token);
                },
                permissions -> registerLocally(request, definition, permissions));
    }

    private static void requireValid(CheckDefinition definition) {
        String violation = CheckRules.violation(definition.type());
        if (violation != null) {
            throw new HttpError(400, "Invalid check: " + violation);
        }
    }

    private Reply<Response> registerLocally(Request request, CheckDefinition definition, Permissions permissions) {
        requireValid(definition);
        try {
            require(permissions, definition);
            return LocalApi.emptyAfter(
                    api.registrar().registerCheck(definition, api.tokenToStore(request), Origin.API));
        } catch (UnknownServiceException cause) {
            throw new HttpError(404, String.valueOf(cause.getMessage()));
        } catch (DefinitionRejectedException cause) {
            throw new HttpError(500, String.valueOf(cause.getMessage()));
        }
    }

    /** Requires write permission on the new check and on any check that it replaces. */
    private void require(Permissions permissions, CheckDefinition definition) {
        LocalSnapshot snapshot = api.state().snapshot();
        String service = "";
        if (!definition.serviceId().isEmpty()) {
            LocalService local = snapshot.service(definition.serviceId());
            if (local == null) {
                throw new UnknownServiceException(definition.serviceId());
            }
            service = local.service().service();
        }
        LocalWrites.requireCheckWrite(permissions, service, api.node().name());
        LocalCheck replaced = snapshot.check(definition.effectiveId());
        if (replaced != null) {
            LocalWrites.requireCheckWrite(permissions, replaced.check());
        }
    }
}
