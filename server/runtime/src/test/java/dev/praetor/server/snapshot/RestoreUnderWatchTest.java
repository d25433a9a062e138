package dev.praetor.server.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.request.SessionSpecificRequest;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.FakeGossip;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.snapshot.RestoreSteps;
import dev.praetor.state.snapshot.StateStreamWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Server behavior while a restore replaces the state (ARCHITECTURE.md section 3). */
class RestoreUnderWatchTest {

    @Test
    void everyWatcherSeesTheRestoredDataAndNoIndexGoesBackwards() throws IOException {
        try (TestServer server = new TestServer()) {
            server.put("a", "old");
            byte[] state = state(server);
            for (int round = 0; round < 50; round++) {
                server.put("a", "new" + round);
            }
            server.put("added", "x");
            IndexedDirEntries a = server.get("a");
            IndexedDirEntries added = server.get("added");
            IndexedDirEntries missing = server.get("missing");
            TestServer.Call<IndexedDirEntries> watchA =
                    server.watch("a", a.meta().index());
            TestServer.Call<IndexedDirEntries> watchAdded =
                    server.watch("added", added.meta().index());
            TestServer.Call<IndexedDirEntries> watchMissing =
                    server.watch("missing", missing.meta().index());
            restore(server, state, step -> assertThat(watchA.isDone()).isFalse());
            assertThat(watchA.value().entries())
                    .singleElement()
                    .satisfies(entry -> assertThat(entry.value()).isEqualTo(Bytes.of("old")));
            assertThat(watchA.value().meta().index()).isGreaterThan(a.meta().index());
            assertThat(watchAdded.value().entries()).isNull();
            assertThat(watchAdded.value().meta().index())
                    .isGreaterThan(added.meta().index());
            assertThat(watchMissing.value().meta().index())
                    .isGreaterThan(missing.meta().index());
        }
    }

    @Test
    void theIndexOfARestoredKeyWorksForOneCheckAndSet() throws IOException {
        try (TestServer server = new TestServer()) {
            server.put("a", "old");
            server.put("b", "old");
            restore(server, state(server), step -> {});
            IndexedDirEntries read = server.get("a");
            DirEntry a = DirEntryBuilder.from(read.entries().getFirst())
                    .raftIndex(new RaftIndex(0, read.meta().index()))
                    .value(Bytes.of("new"))
                    .build();
            KVSRequest cas = new KVSRequest("", "cas", a, TestServer.NO_TOKEN);
            TxnOp delete = new TxnOp(
                    new TxnKVOp(
                            "delete-cas",
                            DirEntryBuilder.from(a).key(Bytes.of("b")).build()),
                    null,
                    null,
                    null,
                    null);

            assertThat(server.call(KvMethods.APPLY, cas)).isTrue();
            assertThat(server.call(KvMethods.APPLY, cas)).isFalse();
            server.call(TxnMethods.APPLY, new TxnRequest("", List.of(delete), TestServer.NO_TOKEN));
            assertThat(server.get("b").entries()).isNull();
        }
    }

    @Test
    void restoredSessionsExpireAndOthersAreDropped() throws IOException {
        try (TestServer server = new TestServer()) {
            String restored = session(server);
            byte[] state = state(server);
            String other = session(server);
            assertThat(server.node.expiringSessions()).isEqualTo(2);
            server.advance(Duration.ofSeconds(15));
            restore(server, state, step -> {});
            assertThat(server.node.expiringSessions()).isEqualTo(1);
            assertThat(exists(server, other)).isFalse();
            server.advance(Duration.ofSeconds(19));
            assertThat(exists(server, restored))
                    .as("it has its full time again")
                    .isTrue();
            server.advance(Duration.ofSeconds(2));
            assertThat(exists(server, restored)).isFalse();
        }
    }

    @Test
    void newLeaderAbortsUnfinishedRestore() {
        try (TestCluster cluster = new TestCluster(3)) {
            TestServer first = cluster.start(0);
            TestServer second = cluster.start(1);
            TestServer third = cluster.start(2);
            first.advance(TestCluster.ELECTION);
            first.put("a", "1");
            first.node.consensus().apply(step(RestoreRequest.BEGIN, 0, "\u0081\u00a9LastIndex\u0005"), 0);
            first.node.consensus().apply(step(RestoreRequest.RECORDS, 1, "\u0002\u0081\u00a3Key\u00a1b"), 0);
            for (TestServer server : List.of(first, second, third)) {
                assertThat(server.node.consensus().snapshot().staging()).isNotNull();
            }
            cluster.consensus.isolate(List.of(TestCluster.id(0)));
            second.advance(TestCluster.ELECTION.multipliedBy(2));
            assertThat(second.node.consensus().leadership().leading()).isTrue();
            cluster.consensus.heal();
            second.advance(Duration.ofSeconds(1));
            for (TestServer server : List.of(first, second, third)) {
                assertThat(server.node.consensus().snapshot().staging()).isNull();
            }
        }
    }

    @Test
    void membersReclaimNamesFromRestoredNodesImmediately() throws IOException {
        String oldId = "22222222-2222-3333-4444-555555555555";
        String newId = "33333333-2222-3333-4444-555555555555";
        try (TestCluster cluster = new TestCluster(1)) {
            TestServer server = cluster.start(0);
            cluster.gossip.alive(FakeGossip.client("web-1", oldId));
            byte[] state = state(server);
            cluster.gossip.alive(FakeGossip.client("web-1", newId));
            restore(server, state, step -> {});
            StateSnapshot restored = server.node.consensus().snapshot();
            assertThat(CatalogReads.node(restored, "web-1"))
                    .satisfies(node -> assertThat(node.id()).isEqualTo(newId));
            assertThat(CatalogReads.check(restored, "web-1", "serfHealth"))
                    .satisfies(check -> assertThat(check.status()).isEqualTo("passing"));
        }
    }

    private static Command step(String operation, long sequence, String data) {
        byte[] bytes = data.getBytes(java.nio.charset.StandardCharsets.ISO_8859_1);
        return new Command(MessageType.RESTORE, new RestoreRequest("r", operation, sequence, Bytes.wrap(bytes)));
    }

    private static String session(TestServer server) {
        return server.call(
                SessionMethods.APPLY,
                new SessionRequest(
                        "",
                        "create",
                        new SessionBuilder().node(TestServer.NODE).ttl("10s").build(),
                        TestServer.NO_TOKEN));
    }

    private static boolean exists(TestServer server, String id) {
        return server.call(SessionMethods.GET, new SessionSpecificRequest("", id, "", TestServer.DEFAULT))
                        .sessions()
                != null;
    }

    private static byte[] state(TestServer server) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StateStreamWriter.write(server.node.consensus().snapshot(), out);
        return out.toByteArray();
    }

    private interface StepListener {
        void before(RestoreRequest step);
    }

    private static void restore(TestServer server, byte[] state, StepListener listener) throws IOException {
        RestoreSteps steps = new RestoreSteps("r", new ByteArrayInputStream(state));
        List<Object> results = new ArrayList<>();
        for (RestoreRequest step = steps.next(); step != null; step = steps.next()) {
            listener.before(step);
            server.node
                    .consensus()
                    .apply(new Command(MessageType.RESTORE, step), Consensus.ANY_TERM)
                    .whenDone(outcome -> results.add(outcome));
        }
        for (Object result : results) {
            assertThat(result).isInstanceOf(Outcome.Success.class);
            Submission submission = (Submission) ((Outcome.Success<?>) result).value();
            assertThat(submission).isInstanceOf(Submission.Applied.class);
            assertThat(((Submission.Applied) submission).result()).isNull();
        }
    }
}
