package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.util.Utils;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Ends the lease that JRaft can leave on a former leader, which would keep it from ever campaigning again.
 *
 * <p>JRaft uses one timestamp for a leader's lease and for a follower's last contact with its leader. A sole voter
 * needs no acknowledgments, so JRaft sets its timestamp to {@code Long.MAX_VALUE}. While it promotes a second voter,
 * it checks its quorum among the new voters and then among the old ones. If the first check makes it step down, the
 * second still succeeds, and restores that timestamp. The other member cannot take over if it has not received its
 * promotion, or if its log is shorter.
 *
 * <p>{@code onLeaderStop} cannot reset the timestamp, because it may run between the two checks.
 */
public final class LeaderLease {

    private static final VarHandle TIMESTAMP;

    static {
        try {
            TIMESTAMP = MethodHandles.privateLookupIn(NodeImpl.class, MethodHandles.lookup())
                    .findVarHandle(NodeImpl.class, "lastLeaderTimestamp", long.class);
        } catch (ReflectiveOperationException cause) {
            throw new LinkageError("unsupported JRaft version", cause);
        }
    }

    private LeaderLease() {}

    /** Call periodically. Takes no lock, and leaves any other timestamp unchanged. */
    public static void endIfFollower(NodeImpl node) {
        if (node.getNodeState() == State.STATE_FOLLOWER) {
            TIMESTAMP.compareAndSet(node, Long.MAX_VALUE, Utils.monotonicMs());
        }
    }
}
