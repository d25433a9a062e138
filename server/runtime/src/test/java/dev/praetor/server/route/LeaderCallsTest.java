package dev.praetor.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.select.SentCall;
import dev.praetor.rpc.select.WaitingCalls;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestEntries;
import dev.praetor.server.TestServer;
import dev.praetor.state.config.FindEntries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderCallsTest {

    @Test
    void electionReroutesReadsFromAFrozenLeaderButNotWrites() {

        try (TestCluster cluster = new TestCluster(3)) {
            TestServer leader = cluster.start(0);
            List<TestServer> followers = List.of(cluster.start(1), cluster.start(2));
            leader.advance(Duration.ofSeconds(5));
            leader.put("k", "old");
            long index = leader.get("k").meta().index();
            // This kind of write gets no ticket, so it cannot be repeated.
            ConfigEntryRequest set =
                    ConfigBatchRequest.upsert(TestEntries.entry("service-defaults", "unsent", "'Protocol': 'http'"));

            cluster.freeze(0);
            List<TestServer.Call<IndexedDirEntries>> reads = followers.stream()
                    .map(follower -> follower.watch("k", index))
                    .toList();
            TestServer.Call<Boolean> write = followers.getLast().start(ConfigMethods.APPLY, set);
            cluster.consensus.isolate(List.of(TestCluster.id(0)));
            leader.advance(Duration.ofSeconds(2));
            followers.getFirst().put("k", "new");

            assertThat(reads)
                    .map(read -> read.value().entries().getFirst().value())
                    .containsExactly(Bytes.of("new"), Bytes.of("new"));
            assertThat(write.isDone()).isFalse();
            leader.advance(Duration.ofSeconds(4));
            assertThat(write.error()).contains("the former leader", "may or may not have been applied");
            assertThat(FindEntries.ofKind(followers.getFirst().node.consensus().snapshot(), "service-defaults"))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, former", "false, next"})
    void formerLeaderCanStillAnswerAReadButNotFailIt(boolean answers, String expected) {
        WaitingCalls calls = new WaitingCalls(Runnable::run);
        AtomicBoolean cancelled = new AtomicBoolean();
        PendingReply<String> former = new PendingReply<>();
        PendingReply<String> next = new PendingReply<>(() -> cancelled.set(true));
        List<Outcome<String>> outcomes = new ArrayList<>();
        calls.add(new SentCall<>(former, false, true, () -> next), 0, _ -> {}).whenDone(outcomes::add);

        calls.move();
        former.complete(answers ? new Outcome.Success<>("former") : new Outcome.Failure<>(new RpcException("EOF")));
        next.succeed("next");

        assertThat(outcomes).containsExactly(new Outcome.Success<>(expected));
        assertThat(cancelled.get()).isEqualTo(answers);
    }
}
