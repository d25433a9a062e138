package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.core.UnlockedNode;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.CommandCodec;
import dev.praetor.consensus.Consensus;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Implements {@link Consensus#commitTrialEntry}. Thread-safe.
 *
 * @param append queues a log entry
 */
record TrialEntry(UnlockedNode node, Consumer<byte[]> append, Timers timers, Supplier<Duration> electionTimeout) {
    /** A disk counts as slow after a quarter of the election timeout, so it is known to be by the first check. */
    private static final int CHECKS_PER_TIMEOUT = 3;

    Reply<Long> commit() {
        PendingReply<Long> reply = new PendingReply<>();
        long index = node.positions(0).last() + 1;
        append.accept(CommandCodec.noOp());
        checkLater(index, CHECKS_PER_TIMEOUT, reply);
        return reply;
    }

    private void checkLater(long index, int checks, PendingReply<Long> reply) {
        timers.schedule(electionTimeout.get().dividedBy(CHECKS_PER_TIMEOUT), () -> {
            if (node.commitIndex() >= index) {
                reply.succeed(index);
            } else if (checks > 1) {
                checkLater(index, checks - 1, reply);
            } else {
                reply.fail(new IllegalStateException(
                        "no quorum stored Raft entry " + index + " within the election timeout"));
            }
        });
    }
}
