package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;

/** The JRaft callback for every chunk but the last. If a chunk is not appended, the whole command fails. */
record ChunkClosure(ProposalClosure proposalClosure) implements Closure {

    @Override
    public void run(Status status) {
        if (!status.isOk()) {
            proposalClosure.run(status);
        }
    }
}
