package dev.praetor.server.snapshot;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.select.Destination;
import dev.praetor.server.cluster.ServerLinks;
import java.io.InputStream;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Forwards snapshot requests to another server without retrying (wire-rpc.md section 8). Thread-safe. */
public final class SnapshotClient implements SnapshotService {

    private final Destination destination;
    private final RemoteSnapshots remote;

    /**
     * @param destination selects the server: any server for a client agent, otherwise the leader
     * @param dialer opens connections to servers
     * @param threads runs each task on its own thread, since tasks may block for a long time
     */
    public SnapshotClient(Destination destination, ServerLinks.SnapshotDialer dialer, Executor threads) {
        this.destination = destination;
        this.remote = new RemoteSnapshots(dialer, threads);
    }

    @Override
    public Reply<SavedSnapshot> save(SnapshotRequest request) {
        return onServer(server -> remote.save(server, request));
    }

    @Override
    public Reply<Restored> restore(SnapshotRequest request, InputStream archive) {
        return onServer(server -> remote.restore(server, request, archive));
    }

    private <T> Reply<T> onServer(Function<ServerAddress, Reply<T>> action) {
        try {
            ServerAddress server = destination.server();
            return action.apply(server).peek(outcome -> {
                if (outcome instanceof Outcome.Failure<T>(TryAgainException cause)) {
                    destination.failed(server, "snapshot", String.valueOf(cause.getMessage()));
                }
            });
        } catch (RpcException | TryAgainException e) {
            return Reply.failed(e);
        }
    }
}
