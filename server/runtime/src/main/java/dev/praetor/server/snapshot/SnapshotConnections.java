package dev.praetor.server.snapshot;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.model.snapshot.SnapshotResponse;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.SnapshotExchange;
import dev.praetor.rpc.SnapshotRpcHandler;
import dev.praetor.server.route.WriteOrigins;
import java.io.IOException;
import java.io.InterruptedIOException;

/** Serves snapshot connections on the server port (first byte 5), each on its connection's thread. */
public final class SnapshotConnections implements SnapshotRpcHandler {

    private final SnapshotService service;
    private final WriteOrigins origins;

    public SnapshotConnections(SnapshotService service, WriteOrigins origins) {
        this.origins = origins;
        this.service = service;
    }

    @Override
    public void serve(SnapshotExchange exchange) throws IOException {
        SnapshotRequest request = SnapshotMessages.readRequest(exchange);
        switch (request.op()) {
            case SnapshotRequest.SAVE -> save(exchange, request);
            case SnapshotRequest.RESTORE -> restore(exchange, request);
            default ->
                reject(exchange, "unrecognized snapshot op '" + String.format("\\x%02x", request.op() & 0xFF) + "'");
        }
        exchange.output().close();
    }

    private void save(SnapshotExchange exchange, SnapshotRequest request) throws IOException {
        switch (await(service.save(request))) {
            case Outcome.Success<SavedSnapshot>(SavedSnapshot saved) -> {
                SnapshotMessages.writeResponse(exchange, new SnapshotResponse("", saved.meta()));
                saved.archive().writeTo(exchange.output());
            }
            case Outcome.Failure<SavedSnapshot>(Throwable cause) ->
                reject(exchange, String.valueOf(cause.getMessage()));
        }
    }

    private void restore(SnapshotExchange exchange, SnapshotRequest request) throws IOException {
        WriteOrigin origin =
                origins.verify(request.origin(), exchange.origin().address().getAddress(), "");
        switch (await(service.restore(request.from(origin), exchange.input()))) {
            case Outcome.Success<SnapshotService.Restored>(SnapshotService.Restored done) ->
                SnapshotMessages.writeResponse(
                        exchange,
                        new SnapshotResponse(
                                "",
                                QueryMetaCodec.ZERO,
                                done.skipped().isEmpty() ? null : done.skipped(),
                                done.warning().isEmpty() ? null : done.warning()));
            case Outcome.Failure<SnapshotService.Restored>(Throwable cause) ->
                reject(exchange, String.valueOf(cause.getMessage()));
        }
    }

    private static void reject(SnapshotExchange exchange, String message) throws IOException {
        SnapshotMessages.writeResponse(exchange, new SnapshotResponse(message, QueryMetaCodec.ZERO));
    }

    private static <T> Outcome<T> await(Reply<T> reply) throws InterruptedIOException {
        try {
            return reply.awaitOutcome();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the server is shutting down");
        }
    }
}
