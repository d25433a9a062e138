package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;

/** Raises a running node's term, which JRaft's public API does only in steps of one. */
public final class Terms {
    private Terms() {}

    /** Makes the node a follower in this term, unless its own is higher. Blocks while the term is written. */
    public static void raise(NodeImpl node, long term) {
        node.increaseTermTo(term, new Status(RaftError.ESETPEER, "the term was raised for a recovery"));
    }
}
