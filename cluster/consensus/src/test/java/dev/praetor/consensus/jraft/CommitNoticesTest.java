package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A network that loses every commit notice, and may deliver it much later. */
@Tag("slow")
final class CommitNoticesTest {

    private record Lost(String from, String to, AppendEntriesRequest notice) {}

    private final List<Lost> lost = new CopyOnWriteArrayList<>();
    private final DurableCluster cluster;

    CommitNoticesTest(@TempDir Path directory) {
        cluster = new DurableCluster(directory);
    }

    @BeforeEach
    void start() {
        cluster.noticeLoss = (from, to, notice) -> lost.add(new Lost(from, to, notice));
        cluster.startThree();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private AppendEntriesResponse deliver(Lost late) throws IOException {
        return AppendEntriesResponse.parseFrom(cluster.call(
                        late.from(),
                        late.to(),
                        RaftMessage.APPEND,
                        late.notice().toByteArray())
                .position(1));
    }

    @Test
    void heartbeatsMakeUpForLostNotices() {
        cluster.write("key", 20);

        cluster.awaitKeys("key", 20);
        await().until(() -> !lost.isEmpty());
    }

    @Test
    void lateNoticesChangeNothing() throws IOException {
        for (String leader : List.of("a", "b", "c")) {
            cluster.elect(leader);
            cluster.write(leader, 3);
            cluster.awaitKeys(leader, 3);
        }
        long term = cluster.leader().leadership().term();
        assertThat(lost).anyMatch(late -> late.notice().getTerm() < term);

        for (Lost late : List.copyOf(lost).reversed()) {
            long applied = cluster.node(late.to()).snapshot().index();
            AppendEntriesResponse response = deliver(late);

            assertThat(cluster.node(late.to()).snapshot().index()).isEqualTo(applied);
            if (late.notice().getTerm() < response.getTerm()) {
                assertThat(response.getSuccess()).isFalse();
            }
        }

        cluster.write("after", 1);
        List.of("a", "b", "c").forEach(prefix -> cluster.awaitKeys(prefix, 3));
        cluster.awaitKeys("after", 1);
        assertThat(cluster.fatalErrors).isEmpty();
    }
}
