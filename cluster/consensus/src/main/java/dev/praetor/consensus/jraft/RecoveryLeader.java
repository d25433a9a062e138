package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Voters;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.CommandCodec;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps with which a survivor becomes the leader of a recovered cluster. It makes itself the only voter, and then
 * discards its log up to an index beyond every survivor's last one. The others can then rejoin only by installing its
 * snapshot, which also removes the effects of entries that they applied and this member never received. Every step can
 * be repeated after a crash. The package {@code dev.praetor.server.recovery} has the design note.
 *
 * @param append queues a log entry
 * @param leading whether this member is the leader
 * @param wanted false once the member is closed or has adopted a later decision
 * @param skipLostIndexes proposes the entry that skips the indexes of lost writes, unless that was done
 * @param snapshot takes a Raft snapshot
 */
record RecoveryLeader(
        NodeImpl node,
        Consumer<byte[]> append,
        String self,
        BooleanSupplier leading,
        BooleanSupplier wanted,
        Runnable skipLostIndexes,
        Supplier<Reply<Void>> snapshot) {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final int BATCH = 1024;

    /** Replaces the configuration in memory. The member writes it to the log when it becomes the leader. */
    void resetPeers() {
        Status status = Voters.replace(node, EngineOptions.voters(List.of(self)));
        if (!status.isOk()) {
            LOG.warn("cannot become the only voter yet: {}", status.getErrorMsg());
        }
    }

    /** Blocks until the recovery is complete and returns true, or until it is no longer wanted. */
    boolean run(long survivorsLastIndex) throws InterruptedException {
        while (wanted.getAsBoolean()) {
            resetPeers();
            try {
                // Advance by two, because the first new entry may be the configuration, which does not count toward a
                // snapshot. Take two snapshots, because JRaft keeps the entries since the previous one.
                if (advanceTo(Math.max(survivorsLastIndex, node.getLastLogIndex()) + 2)
                        && takeSnapshot()
                        && advanceTo(node.getLastLogIndex() + 1)
                        && takeSnapshot()) {
                    return true;
                }
            } catch (IllegalStateException stopped) {
                return false;
            }
            Thread.sleep(RETRY_DELAY);
        }
        return false;
    }

    /** Appends no-op entries until the entry at {@code index} is applied. Returns false after five seconds. */
    private boolean advanceTo(long index) throws InterruptedException {
        long deadline = System.nanoTime() + RETRY_DELAY.toNanos() * 5;
        while (node.getLastAppliedLogIndex() < index) {
            if (!wanted.getAsBoolean() || System.nanoTime() - deadline > 0) {
                return false;
            }
            if (leading.getAsBoolean()) {
                skipLostIndexes.run();
                for (long count = Math.min(BATCH, index - node.getLastLogIndex()); count > 0; count--) {
                    append.accept(CommandCodec.noOp());
                }
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return true;
    }

    private boolean takeSnapshot() throws InterruptedException {
        if (snapshot.get().awaitOutcome() instanceof Outcome.Failure<Void>(Throwable cause)) {
            LOG.warn("failed to take a Raft snapshot for the recovery; retrying: {}", cause.getMessage());
            return false;
        }
        return true;
    }
}
