package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.option.ReplicatorOptions;
import com.alipay.sofa.jraft.util.ThreadId;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Changes a node's election timeout. {@link NodeImpl#resetElectionTimeoutMs} alone leaves the replicators with the
 * heartbeat interval that the node started with, so a lower timeout could expire between two heartbeats.
 *
 * <p>The interval never grows, because the other servers may still have the lower timeout.
 */
public final class ElectionTimeout {

    private static final VarHandle GROUP;
    private static final VarHandle TEMPLATE;

    static {
        try {
            GROUP = MethodHandles.privateLookupIn(NodeImpl.class, MethodHandles.lookup())
                    .findVarHandle(NodeImpl.class, "replicatorGroup", ReplicatorGroup.class);
            TEMPLATE = MethodHandles.privateLookupIn(ReplicatorGroupImpl.class, MethodHandles.lookup())
                    .findVarHandle(ReplicatorGroupImpl.class, "commonOptions", ReplicatorOptions.class);
        } catch (ReflectiveOperationException cause) {
            throw new LinkageError("unsupported JRaft version", cause);
        }
    }

    private ElectionTimeout() {}

    /** The node must be initialized. Waits for its lock, under which replicators are created. */
    public static void reset(NodeImpl node, int millis) {
        int heartbeatMillis = millis / node.getRaftOptions().getElectionHeartbeatFactor();
        node.writeLock.lock();
        try {
            node.resetElectionTimeoutMs(millis);
            ReplicatorGroupImpl group = (ReplicatorGroupImpl) GROUP.get(node);
            update((ReplicatorOptions) TEMPLATE.get(group), millis, heartbeatMillis);
            for (ThreadId id : group.listReplicators()) {
                // A replicator may wait for the node's lock while it holds its own, so that is not taken here.
                if (id.getData() instanceof Replicator replicator) {
                    update(replicator.getOpts(), millis, heartbeatMillis);
                }
            }
        } finally {
            node.writeLock.unlock();
        }
    }

    private static void update(ReplicatorOptions options, int timeoutMillis, int heartbeatMillis) {
        options.setElectionTimeoutMs(timeoutMillis);
        options.setDynamicHeartBeatTimeoutMs(Math.min(options.getDynamicHeartBeatTimeoutMs(), heartbeatMillis));
    }
}
