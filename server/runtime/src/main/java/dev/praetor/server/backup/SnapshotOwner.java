package dev.praetor.server.backup;

import dev.praetor.consensus.QuorumRecovery;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.server.module.ServerContext;
import java.io.IOException;

/** Identifies the cluster whose snapshots a schedule saves. Retention deletes only those with the same owner. */
@FunctionalInterface
public interface SnapshotOwner {

    /** May block. */
    String id() throws IOException;

    /** Returns the ID of a server's cluster. It outlasts all servers and recoveries, and no snapshot carries it. */
    static String of(ServerContext context) {
        QuorumRecovery raft = context.consensus().recovery();
        return raft == null
                ? context.settings().nodeId()
                : ClusterIds.lineage(raft.position().cluster());
    }
}
