package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Commands;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.StorageStatus;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader whose heartbeats arrive while its entries do not, and the followers that may replace it. */
@Tag("slow")
final class StuckLeaderTest {

    private volatile CompletableFuture<Void> diskWorks = CompletableFuture.completedFuture(null);
    private final DurableCluster cluster;

    StuckLeaderTest(@TempDir Path directory) {
        cluster = new DurableCluster(directory);
    }

    @BeforeEach
    void start() {
        cluster.journals.put("b", new CommitListener() {
            @Override
            public void committed(StateSnapshot snapshot, ChangeSet changes) {
                diskWorks.join();
            }

            @Override
            public void replaced(StateSnapshot snapshot) {}
        });
        cluster.startThree();
        cluster.write("before", 1);
        await().until(() -> {
            cluster.elect("a");
            return isReady("b");
        });
    }

    @AfterEach
    void stop() {
        diskWorks.complete(null);
        cluster.close();
    }

    /** Sends the leader's query. */
    private boolean isReady(String follower) throws IOException {
        byte[] query = PingRequest.newBuilder().setSendTimestamp(-2).build().toByteArray();
        return ErrorResponse.parseFrom(
                        cluster.call("a", follower, RaftMessage.PING, query).position(1))
                .getErrorMsg()
                .matches("\\d+");
    }

    @Test
    void aLeaderWhoseLargeMessagesAreLostHandsOver() {
        cluster.loss = (from, _, _, bytes) -> from.equals("a") && bytes > 1_450;

        Reply<Submission> large =
                cluster.node("a").apply(Commands.set("large/0", "x".repeat(4_000)), Consensus.ANY_TERM);

        await().until(() -> cluster.leader() != cluster.node("a"));
        assertThat(Commands.await(large)).isNotInstanceOf(Submission.Applied.class);
        cluster.write("after", 1);
        cluster.awaitKeys("after", 1);
        cluster.awaitKeys("before", 1);
        cluster.awaitKeys("large", 0);
    }

    /** A leader that counted both followers would hand over within 14 queries. */
    @Test
    void aLeaderDoesNotHandOverToImpairedVoters() {
        AtomicInteger pings = new AtomicInteger();
        AtomicBoolean handedOver = new AtomicBoolean();
        cluster.node("a").preferSuccessors(List.of("b"), List.of("c"));
        cluster.loss = (from, to, kind, bytes) -> {
            handedOver.compareAndSet(false, kind == RaftMessage.TIMEOUT_NOW);
            pings.addAndGet(from.equals("a") && to.equals("b") && kind == RaftMessage.PING ? 1 : 0);
            return from.equals("a") && bytes > 1_450;
        };

        cluster.node("a")
                .apply(Commands.set("large", "x".repeat(4_000)), Consensus.ANY_TERM)
                .whenDone(_ -> {});

        await().until(() -> pings.get() > 16 || !cluster.node("a").leadership().leading());
        assertThat(handedOver).isFalse();
    }

    @Test
    void aFollowerThatWaitsForItsDiskIsNotReady() throws IOException {
        diskWorks = new CompletableFuture<>();
        await().until(() -> {
            cluster.leader().apply(Commands.set("key", "v"), Consensus.ANY_TERM).whenDone(_ -> {});
            return diskWorks.getNumberOfDependents() > 0;
        });
        await().until(() -> cluster.node("b").disk().pending().toSeconds() >= 1);
        assertThat(isReady("b")).isFalse();
    }

    @Test
    void aFollowerThatReachesOnlyTheLeaderIsNotReady() throws IOException {
        cluster.loss = (from, to, _, _) -> from.equals("b") && to.equals("c");
        assertThat(isReady("b")).isFalse();
    }

    @Test
    void aFollowerInRepairIsNotReady() throws IOException {
        cluster.loss = (_, to, kind, bytes) -> to.equals("b") && kind == RaftMessage.APPEND && bytes > 1_450;
        cluster.write("x".repeat(2_000), 1);
        cluster.node("b").repair("a test");
        cluster.restartOnRequest("b");
        await().until(() -> !cluster.node("b").leadership().leaderId().isEmpty());
        assertThat(cluster.node("b").storage().phase()).isEqualTo(StorageStatus.Phase.CATCHING_UP);
        assertThat(isReady("b")).isFalse();
    }

    @Test
    void aFollowerThatInstallsASnapshotIsNotReady() {
        cluster.stop("b");
        cluster.writeAndSnapshot("first", 1);
        cluster.writeAndSnapshot("second", 1);
        AtomicBoolean downloading = new AtomicBoolean();
        cluster.loss = (_, _, kind, _) -> {
            downloading.compareAndSet(false, kind == RaftMessage.GET_FILE);
            return kind == RaftMessage.GET_FILE;
        };
        cluster.start("b");
        await().untilTrue(downloading);
        await().until(() -> !isReady("b"));
    }
}
