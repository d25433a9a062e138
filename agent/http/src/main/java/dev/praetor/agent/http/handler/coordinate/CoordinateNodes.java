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
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.CoordinateMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /v1/coordinate/nodes}: the coordinates of all nodes, or those in a segment of the network (http-api.md row
 * 104).
 */
record CoordinateNodes(Api api) implements Handler {

    /** The key of a cached encoding. An empty segment means all segments. */
    private record EncodingKey(String segment) {}

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectPartition(request);
        QueryOptions options = common.options(request);
        String segment = request.parameters().text("segment");
        DCSpecificRequest call =
                new DCSpecificRequest(common.datacenter(request), null, common.source(request), "", options);
        return QueryMetaHeaders.onFailure(
                api.call(CoordinateMethods.LIST_NODES, call, request).map(response -> response(response, segment)));
    }

    private static Response response(RpcResponse<IndexedCoordinates> response, String segment) {
        return Response.json(
                        response.encodings(),
                        new EncodingKey(segment),
                        out -> JsonLists.write(
                                out, inSegment(segment, response.value().coordinates()), CoordinateCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(response.value().meta()));
    }

    /** Returns the coordinates in a segment, or all of them if the segment is empty. */
    static List<Coordinate> inSegment(String segment, @Nullable List<Coordinate> coordinates) {
        if (coordinates == null) {
            return List.of();
        }
        return segment.isEmpty()
                ? coordinates
                : coordinates.stream()
                        .filter(coordinate -> coordinate.segment().equals(segment))
                        .toList();
    }
}
