package dev.praetor.migration.standby;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import java.io.InputStream;

/** Streams snapshots to and from Consul, or uses the local service. A transfer is never restarted. */
record SwitchedSnapshots(SnapshotService local, SnapshotService consul, RequestSwitch requests)
        implements SnapshotService {
    @Override
    public Reply<SavedSnapshot> save(SnapshotRequest request) {
        // In a conflict, the operator must be able to save Praetor's state before discarding it.
        CallKind kind = requests.route().stopped() ? CallKind.STALE_READ : CallKind.WRITE;
        return requests.call(kind, 0, (relayed, _) -> (relayed ? consul : local).save(request));
    }

    @Override
    public Reply<SnapshotService.Restored> restore(SnapshotRequest request, InputStream archive) {
        return requests.call(CallKind.WRITE, 0, (relayed, _) -> (relayed ? consul : local).restore(request, archive));
    }
}
