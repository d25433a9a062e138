package dev.praetor.server.wan;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.route.DatacenterCalls;
import dev.praetor.server.snapshot.SnapshotClient;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Forwards snapshot requests to another datacenter over a dedicated connection, without retrying. Unlike RPC errors,
 * connection errors have no prefix ({@code dial tcp …}). Thread-safe.
 */
final class DatacenterSnapshots implements SnapshotService {

    private static final String CONNECT_ERROR_PREFIX = "rpc error getting client: failed to get conn: ";

    private final Datacenters datacenters;
    private final String datacenter;
    private final SnapshotClient client;

    /**
     * @param threads runs each task on its own thread, since tasks may block for a long time
     */
    DatacenterSnapshots(
            Datacenters datacenters, String datacenter, ServerLinks.SnapshotDialer dialer, Executor threads) {
        this.datacenters = datacenters;
        this.datacenter = datacenter;
        this.client = new SnapshotClient(this::server, dialer, threads);
    }

    private ServerAddress server() {
        List<ServerAddress> servers =
                datacenters.isUnresponsive(datacenter) ? List.of() : datacenters.servers(datacenter);
        if (servers.isEmpty()) {
            throw new RpcException(ErrorCode.NO_PATH_TO_DATACENTER, DatacenterCalls.NO_PATH);
        }
        return servers.getFirst();
    }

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
