package dev.praetor.agent.http.handler.coordinate;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.catalog.CoordinateCodec;
import dev.praetor.model.coordinate.IndexedCoordinates;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.CoordinateMethods;
import java.util.List;

/**
 * {@code GET /v1/coordinate/node/<name>}: a node's coordinates, in one network segment or all (http-api.md row 105).
 * The response spells the node name as the request did. Returns 404 if there are no coordinates.
 */
record CoordinateNode(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectPartition(request);
        QueryOptions options = common.options(request);
        String node = request.argumentText();
        NodeSpecificRequest call = new NodeSpecificRequest(common.datacenter(request), node, "", false, options);
        return QueryMetaHeaders.onFailure(api.call(CoordinateMethods.NODE, call, request)
                .map(response -> response(request, response.value(), node)));
    }

    private static Response response(Request request, IndexedCoordinates found, String node) {
        String segment = request.parameters().text("segment");
        List<Coordinate> coordinates = CoordinateNodes.inSegment(segment, found.coordinates());
        if (coordinates.isEmpty()) {
            return QueryMetaHeaders.missing(request, found.meta());
        }
        return Response.json(JsonLists.encode(
                        coordinates,
                        CoordinateCodec.INSTANCE,
                        coordinate ->
                                new Coordinate(node, coordinate.segment(), coordinate.partition(), coordinate.coord())))
                .with(QueryMetaHeaders.headers(found.meta()));
    }
}
