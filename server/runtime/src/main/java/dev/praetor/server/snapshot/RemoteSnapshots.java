package dev.praetor.server.snapshot;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.model.snapshot.SnapshotResponse;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.SnapshotExchange;
import dev.praetor.server.cluster.ServerLinks;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Saves and restores snapshots on another server over a dedicated connection (wire-rpc.md section 8). Thread-safe.
 *
 * @param dialer opens the connections
 * @param threads runs each task on its own thread, since tasks may block for a long time
 */
record RemoteSnapshots(ServerLinks.SnapshotDialer dialer, Executor threads) {

    /**
     * Requests a snapshot from a server.
     *
     * @return fails with {@link TryAgainException} if nothing was sent, or with {@link RpcException} if the request was
     *     rejected or interrupted
     */
    Reply<SavedSnapshot> save(ServerAddress server, SnapshotRequest request) {
        PendingReply<SavedSnapshot> reply = new PendingReply<>();
        threads.execute(() -> {
            SnapshotExchange exchange = open(server, reply);
            if (exchange == null) {
                return;
            }
            try {
                SnapshotMessages.writeRequest(exchange, request, SnapshotRequest.SAVE);
                exchange.output().close();
                reply.succeed(new SavedSnapshot(SnapshotMessages.readResponse(exchange), out -> {
                    try (exchange) {
                        exchange.input().transferTo(out);
                    }
                }));
            } catch (IOException | RuntimeException failure) {
                exchange.close();
                reply.fail(rejection(failure));
            }
        });
        return reply;
    }

    /** Restores a snapshot on a server. Fails like {@link #save}. Closes the archive after reading it. */
    Reply<SnapshotService.Restored> restore(ServerAddress server, SnapshotRequest request, InputStream archive) {
        PendingReply<SnapshotService.Restored> reply = new PendingReply<>();
        threads.execute(() -> {
            SnapshotExchange exchange = open(server, reply);
            if (exchange == null) {
                return;
            }
            try (exchange;
                    archive) {
                SnapshotMessages.writeRequest(exchange, request, SnapshotRequest.RESTORE);
                exchange.output().flush();
                send(archive, exchange);
                SnapshotResponse response = SnapshotMessages.readWholeResponse(exchange);
                reply.succeed(new SnapshotService.Restored(
                        Lists.orEmpty(response.skipped()), Objects.requireNonNullElse(response.warning(), "")));
            } catch (IOException | RuntimeException failure) {
                reply.fail(rejection(failure));
            }
        });
        return reply;
    }

    /** Sends the archive. A server that rejects it early stops reading and responds with the reason. */
    private static void send(InputStream archive, SnapshotExchange exchange) throws IOException {
        byte[] buffer = new byte[SnapshotExchange.BUFFER];
        int count = archive.read(buffer);
        while (count >= 0) {
            try {
                exchange.output().write(buffer, 0, count);
            } catch (IOException rejectedEarly) {
                return;
            }
            count = archive.read(buffer);
        }
        exchange.output().close();
    }

    private @Nullable SnapshotExchange open(ServerAddress server, PendingReply<?> reply) {
        try {
            return dialer.open(server);
        } catch (CallFailedException notSent) {
            reply.fail(new TryAgainException("rpc error getting client: " + notSent.getMessage()));
            return null;
        }
    }

    private static RpcException rejection(Exception failure) {
        return failure instanceof RpcException rpcError ? rpcError : RpcException.from(failure);
    }
}
