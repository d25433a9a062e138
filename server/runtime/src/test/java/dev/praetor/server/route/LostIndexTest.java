package dev.praetor.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.MinIndex;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.LostIndexCheck;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tells an index from a lost history from one that a server has merely not applied yet. */
class LostIndexTest {

    private static final long LOST = 1_000_000;
    private static final Duration LONG = Duration.ofSeconds(30);

    private final TestCluster cluster = new TestCluster(3);
    private final TestServer leader = cluster.start(0);
    private final TestServer follower = cluster.start(1);
    private final TestServer lagging = cluster.start(2);

    @BeforeEach
    void elect() {
        leader.advance(TestCluster.ELECTION.multipliedBy(2));
        leader.put("a", "old");
        cluster.delay(2);
        leader.put("a", "new");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static TestServer.Call<IndexedDirEntries> read(TestServer server, QueryOptionsBuilder options) {
        return server.start(KvMethods.GET, new KeyRequest("", Bytes.of("a"), options.build()));
    }

    private static QueryOptionsBuilder stale(long index) {
        return QueryOptionsBuilder.from(TestServer.blocking(index)).allowStale(true);
    }

    private static String value(TestServer.Call<IndexedDirEntries> call) {
        return call.value().entries().getFirst().value().utf8();
    }

    @Test
    void everyServerRespondsWithTheLeadersValueButNotInABusyLoop() {
        for (TestServer server : List.of(leader, follower, lagging)) {
            List<TestServer.Call<IndexedDirEntries>> calls = List.of(
                    server.watch("a", LOST),
                    read(server, stale(LOST)),
                    read(server, stale(0).minAppliedIndex(new MinIndex(LOST))));
            assertThat(calls).noneMatch(TestServer.Call::isDone);

            leader.advance(LostIndexCheck.DELAY);
            leader.advance(LostIndexCheck.DELAY);

            assertThat(calls).extracting(LostIndexTest::value).containsOnly("new");
        }
    }

    @Test
    void validIndexBlocksOnALaggingFollower() {
        TestServer.Call<IndexedDirEntries> watch =
                read(lagging, stale(leader.get("a").meta().index()));
        leader.put("b", "");
        leader.put("b", "1");
        TestServer.Call<IndexedDirEntries> farAhead =
                read(lagging, stale(leader.get("b").meta().index()));

        leader.advance(LONG);
        assertThat(List.of(watch, farAhead)).noneMatch(TestServer.Call::isDone);

        leader.put("a", "newest");
        assertThat(value(farAhead)).isEqualTo("newest");
        cluster.resume(2);
        assertThat(value(watch)).isEqualTo("newest");
    }

    @Test
    void clientThatAddsOneToTheIndexStillBlocks() {
        TestServer.Call<IndexedDirEntries> watch =
                leader.watch("a", leader.get("a").meta().index() + 1);
        leader.advance(Duration.ofSeconds(1));
        assertThat(watch.isDone()).isFalse();
    }

    @Test
    void staleReadKeepsWaitingWithoutALeader() {
        leader.close();
        follower.close();
        TestServer.Call<IndexedDirEntries> watch = read(lagging, stale(LOST));
        TestServer.Call<IndexedDirEntries> ownWrite = read(lagging, stale(0).minAppliedIndex(new MinIndex(LOST)));

        lagging.advance(LONG);

        assertThat(watch.isDone()).isFalse();
        assertThat(ownWrite.error()).startsWith(AppliedIndex.NOT_APPLIED + LOST);
    }
}
