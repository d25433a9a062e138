package dev.praetor.agent.http.handler.coordinate;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.coordinate.CoordinateUpdateRequest;
import dev.praetor.model.coordinate.CoordinateUpdateRequestCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.CoordinateMethods;

/**
 * {@code PUT /v1/coordinate/update}: updates a node's coordinate (http-api.md row 106). The update becomes visible
 * after a delay.
 */
record CoordinateUpdate(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        CoordinateUpdateRequest body =
                JsonBody.strict(request, CoordinateUpdateRequestCodec.INSTANCE, JsonBody.DECODE_FAILED);
        common.rejectEnterprise(request);
        CoordinateUpdateRequest call = new CoordinateUpdateRequest(
                datacenter(request, body),
                body.node(),
                body.segment(),
                body.coord(),
                new WriteRequest(common.token(request)));
        return api.call(CoordinateMethods.UPDATE, call, request).map(response -> Response.empty());
    }

    /** The query parameter takes precedence over the body. */
    private String datacenter(Request request, CoordinateUpdateRequest body) {
        boolean inQuery = !request.parameters().text("dc").isEmpty()
                || !request.parameters().text("datacenter").isEmpty();
        return inQuery || body.datacenter().isEmpty() ? api.parameters().datacenter(request) : body.datacenter();
    }
}
