package dev.praetor.server.snapshot;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.server.route.Placement;
import java.io.InputStream;
import java.util.function.Function;

/**
 * Routes snapshot requests. {@link Placement} decides whether this server or the leader does the work. A save is routed
 * like a consistent read, or a stale read if the request allows it; a restore is routed like a write. Thread-safe.
 *
 * @param local runs the operation on this server
 * @param atLeader forwards it to the leader; the same as {@code local} on a standalone server
 * @param remoteDatacenter forwards it to the named datacenter
 */
public record RoutedSnapshots(
        Placement placement,
        SnapshotService local,
        SnapshotService atLeader,
        Function<String, SnapshotService> remoteDatacenter)
        implements SnapshotService {

    private static final Routing<SnapshotRequest> SAVE = Routing.read(
            SnapshotRequest::datacenter,
            request -> new QueryOptionsBuilder()
                    .token(request.token())
                    .allowStale(request.allowStale())
                    .requireConsistent(!request.allowStale())
                    .build());
    private static final Routing<SnapshotRequest> RESTORE =
            Routing.write(SnapshotRequest::datacenter, SnapshotRequest::token);

    @Override
    public Reply<SavedSnapshot> save(SnapshotRequest request) {
        return placement.dispatch(
                SAVE,
                request,
                () -> local.save(request),
                () -> atLeader.save(request),
                datacenter -> remoteDatacenter.apply(datacenter).save(request));
    }

    @Override
    public Reply<Restored> restore(SnapshotRequest request, InputStream archive) {
        if (request.allowStale()) {
            return Reply.failed(new RpcException("stale not allowed for restore"));
        }
        return placement.dispatch(
                RESTORE,
                request,
                () -> local.restore(request, archive),
                () -> atLeader.restore(request, archive),
                datacenter -> remoteDatacenter.apply(datacenter).restore(request, archive));
    }
}
