package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.agent.definition.ServiceDefinitionCodec;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.DefinitionRejectedException;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.ServiceRules;
import dev.praetor.agent.local.Sidecars;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.auth.Permissions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code PUT /v1/agent/service/register}: responds after the service is synced to the catalog. */
public record ServiceRegister(LocalApi api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        api.parameters().rejectEnterprise(request);
        ServiceDefinition definition = Bodies.read(request, ServiceDefinitionCodec.INSTANCE, JsonMode.STRICT);
        rejectIfViolated(ServiceRules.firstViolation(definition));

        return api.write(
                request,
                api.hasService(definition.effectiveId()),
                AgentlessMethods.REGISTER,
                token -> {
                    rejectIfViolated(ServiceRules.violation(definition));
                    return ClusterRegistrations.ofService(
                            definition,
                            request.remoteAddress().getAddress(),
                            api.node().address(),
                            replacesChecks(request),
                            MaintenanceParameters.reasonOfRegistration(request),
                            token);
                },
                permissions -> registerLocally(request, definition, permissions));
    }

    private Reply<Response> registerLocally(Request request, ServiceDefinition definition, Permissions permissions) {
        rejectIfViolated(ServiceRules.violation(definition));
        LocalWrites.requireRegistrationWrite(permissions, api.state().snapshot(), definition);
        if (definition.sidecar() == null) {
            return register(request, definition);
        }
        ServiceDefinition sidecar = Objects.requireNonNull(Sidecars.of(definition));
        rejectIfViolated(ServiceRules.sidecarViolation(sidecar));
        Reply<Permissions> sidecarPermissions = sidecar.token().isEmpty()
                ? Reply.of(permissions)
                : api.guard().withToken(_ -> sidecar.token()).permissions(request);
        return sidecarPermissions.then(granted -> {
            LocalSnapshot snapshot = api.state().snapshot();
            // Resolving the sidecar's token may have taken long enough for another caller to register this ID.
            LocalWrites.requireRegistrationWrite(permissions, snapshot, definition);
            LocalWrites.requireRegistrationWrite(granted, snapshot, sidecar);
            return register(request, definition);
        });
    }

    private Reply<Response> register(Request request, ServiceDefinition definition) {
        ServiceRules.rejections(api.node().name(), definition).forEach(each -> rejectIfViolated(each.reason()));
        try {
            return LocalApi.emptyAfter(api.registrar()
                    .registerService(
                            definition,
                            api.tokenToStore(request),
                            Origin.API,
                            replacesChecks(request),
                            MaintenanceParameters.reasonOfRegistration(request)));
        } catch (DefinitionRejectedException cause) {
            throw new HttpError(500, String.valueOf(cause.getMessage()));
        }
    }

    private static void rejectIfViolated(@Nullable String violation) {
        if (violation != null) {
            throw new HttpError(400, violation);
        }
    }

    private static boolean replacesChecks(Request request) {
        String value = request.parameters().first("replace-existing-checks");
        return value != null && (value.isEmpty() || value.equals("true"));
    }
}
