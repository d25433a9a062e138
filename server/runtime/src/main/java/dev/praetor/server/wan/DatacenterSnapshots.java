package dev.praetor.server.wan;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.server.snapshot.SnapshotClient;
import java.io.InputStream;

/**
 * Forwards snapshot requests to another datacenter over a dedicated connection, without retrying. Unlike RPC errors,
 * connection errors have no prefix ({@code dial tcp …}). Thread-safe.
 */
record DatacenterSnapshots(SnapshotClient client) implements SnapshotService {

    private static final String CONNECT_ERROR_PREFIX = "rpc error getting client: failed to get conn: ";

    @Override
    public Reply<SavedSnapshot> save(SnapshotRequest request) {
        return client.save(request).otherwise(DatacenterSnapshots::failure);
    }

    @Override
    public Reply<Restored> restore(SnapshotRequest request, InputStream archive) {
        return client.restore(request, archive).otherwise(DatacenterSnapshots::failure);
    }

    private static <T> Reply<T> failure(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        return Reply.failed(
                cause instanceof TryAgainException
                        ? new RpcException(
                                ErrorCode.of(cause),
                                message.startsWith(CONNECT_ERROR_PREFIX)
                                        ? message.substring(CONNECT_ERROR_PREFIX.length())
                                        : message)
                        : cause);
    }
}
