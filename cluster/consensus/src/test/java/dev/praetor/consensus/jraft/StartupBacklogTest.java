package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartupBacklogTest {
    @TempDir
    Path directory;

    /** Otherwise the member would serve stale reads that are older than those before its restart. */
    @Test
    void deposedLeaderDoesNotEndTheCatchUp() {
        try (DurableCluster cluster = new DurableCluster(directory)) {
            cluster.startThree();
            long deposedTerm = cluster.node("a").leadership().term();
            cluster.elect("b");
            cluster.write("data", 3);
            cluster.awaitKeys("data", 3);
            cluster.loss = (from, to, _, _) -> from.equals("c") || to.equals("c");
            cluster.stop("c");
            JRaftConsensus restarted = cluster.start("c");

            AppendEntriesRequest heartbeat = AppendEntriesRequest.newBuilder()
                    .setGroupId(ReplicatorWakeUps.group())
                    .setServerId(Peers.peer("a").toString())
                    .setPeerId(Peers.peer("c").toString())
                    .setTerm(deposedTerm)
                    .setPrevLogIndex(0)
                    .setPrevLogTerm(0)
                    .setCommittedIndex(0)
                    .build();
            cluster.call("a", "c", RaftMessage.HEARTBEAT, heartbeat.toByteArray());
            assertThat(restarted.hasCaughtUp()).isFalse();

            cluster.loss = (_, _, _, _) -> false;
            await().until(restarted::hasCaughtUp);
            assertThat(cluster.count("c", "data")).isEqualTo(3);
        }
    }
}
