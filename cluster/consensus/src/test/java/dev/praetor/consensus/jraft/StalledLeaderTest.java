package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Commands;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.jraft.storage.DiskWatch;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The writes that are waiting on a leader when its disk hangs. */
final class StalledLeaderTest {

    @TempDir
    Path directory;

    private volatile CompletableFuture<Void> diskWorks = CompletableFuture.completedFuture(null);

    private final CommitListener journal = new CommitListener() {
        @Override
        public void committed(StateSnapshot snapshot, ChangeSet changes) {
            diskWorks.join();
        }

        @Override
        public void replaced(StateSnapshot snapshot) {}
    };

    @Test
    void writesEndWithAnUnknownOutcomeOnceAnotherServerLeads() {
        try (DurableNode node = new DurableNode(directory.resolve("raft"), (_, _) -> {}, journal)) {
            Consensus consensus = node.awaitLeader();
            diskWorks = new CompletableFuture<>();
            try {
                Reply<Submission> write = consensus.apply(Commands.set("key", "v"), Consensus.ANY_TERM);
                await().until(() -> diskWorks.getNumberOfDependents() > 0);
                DiskWatch disk = (DiskWatch) consensus.disk();
                AtomicLong now = new AtomicLong(System.nanoTime());
                await().pollInterval(Duration.ofMillis(1)).until(() -> {
                    disk.tick(now.addAndGet(Duration.ofSeconds(1).toNanos()));
                    return disk.isStalled();
                });
                assertThat(consensus.stats().fsmPending()).isOne();

                disk.bypass(new Leadership(consensus.leadership().term() + 1, "successor", false));

                assertThat(Commands.await(write)).isInstanceOf(Submission.Unknown.class);
                assertThat(consensus.stats().fsmPending()).isZero();
                Reply<Submission> later = consensus.apply(Commands.set("key", "later"), Consensus.ANY_TERM);
                assertThat(Commands.await(later)).isEqualTo(Submission.NotAccepted.NOT_LEADER);
            } finally {
                diskWorks.complete(null);
            }
        }
    }
}
