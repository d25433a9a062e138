package dev.praetor.agent.http.handler.maintenance;

import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.http.handler.agent.MaintenanceParameters;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.maintenance.MaintenanceReply;
import dev.praetor.model.maintenance.MaintenanceReplyCodec;
import dev.praetor.model.maintenance.MaintenanceRequest;
import dev.praetor.model.maintenance.MaintenanceRequestCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.CatalogMethods;
import java.util.function.UnaryOperator;

/**
 * {@code PUT /v1/praetor/maintenance}: sets the maintenance mode of any node or service instance. As for any request, the
 * connection cancels it if it has {@code wait} and the client closes its side.
 *
 * @param nodeOfInstance returns the node of a service ID that this agent registers
 */
public record MaintenanceEndpoint(Api api, UnaryOperator<String> nodeOfInstance) implements Handler {

    public static void register(Routes routes, Api api, UnaryOperator<String> nodeOfInstance) {
        routes.put("/v1/praetor/maintenance", "Set the maintenance mode of any node or instance")
                .query(DATACENTER, "wait")
                .body(MaintenanceRequest.class)
                .returns(MaintenanceReply.class)
                .handler(new MaintenanceEndpoint(api, nodeOfInstance));
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        MaintenanceRequest body = JsonBody.strict(request, MaintenanceRequestCodec.INSTANCE, JsonBody.DECODE_FAILED);
        String violation = body.violation();
        if (violation != null) {
            throw new HttpError(400, violation);
        }
        MaintenanceParameters.rejectMinPassing(request);
        String datacenter = body.datacenter().isEmpty() ? common.datacenter(request) : body.datacenter();
        boolean ownNode = body.node().equals(MaintenanceRequest.OWN_NODE) && datacenter.equals(api.datacenter());
        boolean guarded = body.isGuarded();
        MaintenanceRequest call = new MaintenanceRequest(
                datacenter,
                ownNode ? nodeOfInstance.apply(body.serviceId()) : body.node(),
                body.serviceId(),
                body.enable(),
                body.reason(),
                body.minPassing(),
                body.passedWithin(),
                WriteRequest.reportingIndex(common.token(request)));
        return api.call(
                        guarded ? CatalogMethods.MAINTENANCE_SET_GUARDED : CatalogMethods.MAINTENANCE_SET,
                        call,
                        request)
                .otherwise(cause -> Reply.failed(explain(cause, guarded)))
                .map(response -> Responses.withIndex(response(response.value()), response));
    }

    private static Throwable explain(Throwable cause, boolean guarded) {
        return switch (ErrorCode.of(cause)) {
            case UNKNOWN_METHOD ->
                new HttpError(
                        501,
                        guarded
                                ? "A server runs Consul or a Praetor release before 0.10.0, which cannot enforce"
                                        + " MinPassing or PassedWithin. Nothing was changed. Upgrade the servers."
                                : "The servers run Consul. Nothing was changed."
                                        + " Run the maint command on the node itself.");
            case OUTCOME_UNKNOWN -> new HttpError(504, ErrorMessages.original(cause));
            case CONFLICT -> new HttpError(409, ErrorMessages.original(cause));
            default -> cause;
        };
    }

    private static Response response(MaintenanceReply reply) {
        if (!reply.refusal().isEmpty()) {
            throw new HttpError(reply.missing() ? 404 : 409, reply.refusal());
        }
        return Response.json(JsonWriter.encode(reply, MaintenanceReplyCodec.INSTANCE));
    }
}
