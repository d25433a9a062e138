package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import dev.praetor.consensus.Proposal;
import dev.praetor.consensus.Submission;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The JRaft callback for a proposal. The apply thread completes it if the command is applied; otherwise JRaft calls
 * {@link #run}.
 */
final class ProposalClosure implements Closure {

    private final Proposal proposal;
    private final Set<ProposalClosure> inFlight;
    private final GroupCommit batches;
    private final AtomicBoolean responded = new AtomicBoolean();

    /** @param inFlight the set that this closure removes itself from when it completes */
    ProposalClosure(Proposal proposal, Set<ProposalClosure> inFlight, GroupCommit batches) {
        this.batches = batches;
        this.proposal = proposal;
        this.inFlight = inFlight;
    }

    Proposal proposal() {
        return proposal;
    }

    void applied(Submission.Applied submission) {
        complete(submission);
    }

    /** Called when the last chunk of a command is in the log but earlier chunks are missing. */
    void incomplete() {
        complete(new Submission.NotAccepted("the leader's term changed"));
    }

    /** Stops waiting for JRaft, which may have committed the command or may still do so. */
    void abandon() {
        complete(Statuses.LEADERSHIP_LOST);
    }

    @Override
    public void run(Status status) {
        complete(Statuses.submission(status));
    }

    private void complete(Submission submission) {
        if (responded.compareAndSet(false, true)) {
            inFlight.remove(this);
            proposal.complete(submission);
            batches.completed(this);
        }
    }
}
