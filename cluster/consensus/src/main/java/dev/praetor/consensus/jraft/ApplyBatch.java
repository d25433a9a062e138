package dev.praetor.consensus.jraft;

import dev.praetor.consensus.Submission;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.HeapSize;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands that have been applied but not published. They keep their requests and the rows that they replaced in
 * memory, so a batch is bounded in bytes. Confined to the apply thread.
 */
final class ApplyBatch {
    private static final long MAX_BYTES = 4 << 20;

    /** The objects around one command or changed row, including the copied tree nodes. */
    private static final int OVERHEAD_BYTES = 1024;

    private record Completion(ProposalClosure closure, Submission.Applied submission) {}

    private final List<ChangeSet> changes = new ArrayList<>();
    private final List<Completion> completions = new ArrayList<>();
    private long bytes;

    /** The number of commands whose replaced rows have been counted. */
    private int counted;

    void add(int entryBytes, ChangeSet changed) {
        changes.add(changed);
        bytes += entryBytes + OVERHEAD_BYTES * (1L + changed.changes().size());
    }

    void addResponse(ProposalClosure closure, Submission.Applied submission) {
        completions.add(new Completion(closure, submission));
    }

    /** Counts the replaced rows only now, so that a batch of one command never pays for it. */
    boolean isFull() {
        for (; counted < changes.size() && bytes < MAX_BYTES; counted++) {
            for (Change<?> change : changes.get(counted).changes()) {
                bytes += HeapSize.of(change.before());
            }
        }
        return bytes >= MAX_BYTES;
    }

    boolean isEmpty() {
        return changes.isEmpty();
    }

    ChangeSet changes() {
        return ChangeSet.merged(changes);
    }

    /** Responds to the proposers and empties the batch. Call after publishing it. */
    void complete() {
        for (Completion completion : completions) {
            completion.closure().applied(completion.submission());
        }
        completions.clear();
        changes.clear();
        bytes = 0;
        counted = 0;
    }
}
