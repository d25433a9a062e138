package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;

/** Ends a leadership without a successor, which JRaft's public API cannot. */
public final class StepDown {
    private StepDown() {}

    /** Waits for the node's lock. */
    public static void now(NodeImpl node, String reason) {
        node.increaseTermTo(node.getCurrentTerm(), new Status(RaftError.EPERM, "%s", reason));
    }
}
