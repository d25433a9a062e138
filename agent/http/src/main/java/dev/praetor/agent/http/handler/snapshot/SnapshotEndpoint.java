package dev.praetor.agent.http.handler.snapshot;

import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Body;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Gzip;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.snapshot.SkippedData;
import dev.praetor.model.snapshot.SkippedDataCodec;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import java.util.ArrayList;
import java.util.List;

/**
 * Saves and restores snapshots (http-api.md rows 109 and 110). Only the datacenter, token, {@code stale} and
 * {@code skip-unknown} parameters apply; others are ignored even if malformed.
 */
public final class SnapshotEndpoint implements Handler {

    private static final String SKIP_UNKNOWN = "skip-unknown";
    private static final String GZIP = "application/x-gzip";
    /** The content type of Consul's empty restore response. */
    private static final String NO_TYPE = "application/octet-stream";

    private final CommonParameters parameters;
    private final SnapshotService snapshots;

    private SnapshotEndpoint(Api api, SnapshotService snapshots) {
        this.parameters = api.parameters();
        this.snapshots = snapshots;
    }

    public static void register(Routes routes, Api api, SnapshotService snapshots) {
        routes.get("/v1/snapshot", "Save a snapshot")
                .query(DATACENTER, "stale")
                .produces("application/x-gzip")
                .handler(new SnapshotEndpoint(api, snapshots));
        routes.put("/v1/snapshot", "Restore a snapshot")
                .query(DATACENTER, SKIP_UNKNOWN)
                .body(byte[].class)
                .returns(SkippedData[].class)
                .produces(NO_TYPE)
                .streamsBody()
                .handler(new SnapshotEndpoint(api, snapshots));
    }

    @Override
    public Reply<Response> handle(Request request) {
        return request.method().equals("PUT") ? restore(request) : save(request);
    }

    private Reply<Response> save(Request request) {
        return snapshots
                .save(request(request, SnapshotRequest.SAVE))
                .map(saved -> response(saved, Gzip.isAccepted(request.header("Accept-Encoding"))));
    }

    /** Consul compresses a snapshot a second time for clients that accept gzip. Praetor only adds the gzip framing. */
    private static Response response(SavedSnapshot saved, boolean wrapped) {
        List<Response.Header> headers = new ArrayList<>(QueryMetaHeaders.headers(saved.meta()));
        if (wrapped) {
            headers.add(new Response.Header("Content-Encoding", "gzip"));
        }
        return new Response(200, GZIP, headers, Body.EMPTY, new SnapshotResponseStream(saved.archive(), wrapped));
    }

    private Reply<Response> restore(Request request) {
        boolean skipUnknown = request.parameters().hasDestructive(SKIP_UNKNOWN);
        return snapshots
                .restore(
                        request(request, SnapshotRequest.RESTORE)
                                .skippingUnknown(skipUnknown)
                                .from(parameters.caller(request).client()),
                        request.bodyStream())
                .map(restored -> response(restored, skipUnknown));
    }

    private static Response response(SnapshotService.Restored restored, boolean listSkipped) {
        Response response = listSkipped
                ? Response.json(JsonWriter.encode(restored.skipped(), Codecs.list(SkippedDataCodec.INSTANCE)))
                : new Response(200, NO_TYPE, List.of(), Body.EMPTY);
        return restored.warning().isEmpty() ? response : response.with("X-Praetor-Warning", restored.warning());
    }

    private SnapshotRequest request(Request request, int operation) {
        return new SnapshotRequest(
                parameters.datacenter(request),
                parameters.token(request),
                request.parameters().has("stale"),
                operation);
    }
}
