package dev.praetor.agent.http.handler.coordinate;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.coordinate.DatacenterMapCodec;
import dev.praetor.protocol.CoordinateMethods;
import dev.praetor.protocol.Nothing;

/**
 * {@code GET /v1/coordinate/datacenters}: the coordinates of the servers in all datacenters (http-api.md row 103).
 * Ignores all parameters.
 */
record CoordinateDatacenters(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        return api.call(CoordinateMethods.LIST_DATACENTERS, Nothing.INSTANCE, request)
                .map(response -> Response.json(JsonLists.encode(response.value(), DatacenterMapCodec.INSTANCE)));
    }
}
