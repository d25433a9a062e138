package dev.praetor.server.snapshot;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.model.snapshot.SnapshotRequestBuilder;
import dev.praetor.model.snapshot.SnapshotRequestCodec;
import dev.praetor.model.snapshot.SnapshotResponse;
import dev.praetor.model.snapshot.SnapshotResponseCodec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.SnapshotExchange;
import java.io.IOException;

/** The headers that precede a snapshot archive (wire-rpc.md section 8). */
public final class SnapshotMessages {

    private static final int MAX_BYTES = 64 * 1024;

    private SnapshotMessages() {}

    /**
     * Writes a request, which the next flush or close sends.
     *
     * @param operation overrides the operation in the request
     */
    public static void writeRequest(SnapshotExchange exchange, SnapshotRequest request, int operation)
            throws IOException {
        MsgpackWriter out = new MsgpackWriter();
        out.value(SnapshotRequestBuilder.from(request).op(operation).build(), SnapshotRequestCodec.INSTANCE);
        exchange.output().write(out.toByteArray());
    }

    /**
     * Reads the response to a request.
     *
     * @throws RpcException with the server's message if it rejected the request
     */
    public static QueryMeta readResponse(SnapshotExchange exchange) throws IOException {
        return readWholeResponse(exchange).meta();
    }

    static SnapshotResponse readWholeResponse(SnapshotExchange exchange) throws IOException {
        SnapshotResponse response;
        try {
            response = new MsgpackReader(exchange.readValue(MAX_BYTES))
                    .value(SnapshotResponseCodec.INSTANCE, SnapshotResponseCodec.ZERO);
        } catch (MsgpackException malformed) {
            throw new IOException("failed to decode response: " + malformed.getMessage(), malformed);
        }
        if (!response.error().isEmpty()) {
            throw RpcException.received(response.error());
        }
        return response;
    }

    /** Reads a request. */
    static SnapshotRequest readRequest(SnapshotExchange exchange) throws IOException {
        try {
            return new MsgpackReader(exchange.readValue(MAX_BYTES))
                    .value(SnapshotRequestCodec.INSTANCE, SnapshotRequestCodec.ZERO);
        } catch (MsgpackException malformed) {
            throw new IOException("failed to decode request: " + malformed.getMessage(), malformed);
        }
    }

    /** Sends a response and leaves the output open. */
    static void writeResponse(SnapshotExchange exchange, SnapshotResponse response) throws IOException {
        MsgpackWriter out = new MsgpackWriter();
        out.value(response, SnapshotResponseCodec.INSTANCE);
        exchange.output().write(out.toByteArray());
    }
}
