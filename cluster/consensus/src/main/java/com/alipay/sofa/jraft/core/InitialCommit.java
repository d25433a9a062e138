package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.conf.Configuration;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Corrects the commit index with which JRaft starts a follower of a sole voter.
 *
 * <p>If the latest configuration has one voter, JRaft takes the whole log for committed. That holds only on the voter
 * itself. Any other member would apply nothing until the leader's commit index has passed the end of that log. If the
 * leader replaces the end with fewer entries, the member could not even commit once it is elected.
 */
public final class InitialCommit {

    private static final VarHandle COMMITTED;

    static {
        try {
            COMMITTED = MethodHandles.privateLookupIn(BallotBox.class, MethodHandles.lookup())
                    .findVarHandle(BallotBox.class, "lastCommittedIndex", long.class);
        } catch (ReflectiveOperationException cause) {
            throw new LinkageError("unsupported JRaft version", cause);
        }
    }

    private InitialCommit() {}

    /** Call after the node is initialized. If a leader's request has arrived already, its next one repeats the index. */
    public static void correct(NodeImpl node, long snapshotIndex) {
        Configuration latest = node.getConf().getConf();
        if (latest.size() == 1 && !latest.contains(node.getServerId())) {
            COMMITTED.setVolatile(node.getBallotBox(), snapshotIndex);
        }
    }
}
