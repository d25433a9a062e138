package dev.praetor.server.endpoint.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.KeyListRequest;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.protocol.KvMethods;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.state.kv.KeyReads;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RestoredKeyIndexTest {

    private static final Bytes FOLDER = Bytes.of("db/");
    private static final String KEY = "db/leader";

    private final TestServer server = new TestCluster(1).start(0);

    @AfterEach
    void close() {
        server.close();
    }

    private static DirEntry row(TestServer on) {
        return on.get(KEY).entries().getFirst();
    }

    private boolean checkAndSet(DirEntry read) {
        DirEntry next = DirEntryBuilder.from(read).value(Bytes.of("next")).build();
        return server.call(KvMethods.APPLY, new KVSRequest("", "cas", next, TestServer.NO_TOKEN));
    }

    private void reapAnotherKey() {
        server.put("elsewhere", "1");
        server.key("delete", "elsewhere", "", "");
        server.advance(Duration.ofMinutes(20));
        assertThat(server.tombstones()).isZero();
    }

    private void assertWaitsOnModifyIndex() {
        long index = row(server).raftIndex().modifyIndex();
        var key = server.watch(KEY, index);
        var list = server.start(KvMethods.LIST, new KeyRequest("", FOLDER, TestServer.blocking(index)));
        var names = server.start(
                KvMethods.LIST_KEYS, new KeyListRequest("", FOLDER, Bytes.EMPTY, TestServer.blocking(index)));
        assertThat(List.of(key, list, names)).noneMatch(TestServer.Call::isDone);
        server.advance(Duration.ofMinutes(11));
        assertThat(List.of(
                        key.value().meta(), list.value().meta(), names.value().meta()))
                .allMatch(meta -> meta.index() == index);
    }

    @Test
    void aTakeoverChangesNoIndex() {
        server.put(KEY, "pg1");
        DirEntry before = row(server);
        TestRestores.takeOverCurrentState(server);
        reapAnotherKey();

        long index = before.raftIndex().modifyIndex();
        assertThat(server.get(KEY).meta().index())
                .isEqualTo(server.listIndex("db/"))
                .isEqualTo(index);
        assertThat(KeyReads.isKnownToDiffer(server.node.consensus().snapshot(), FOLDER, index))
                .as("a config report is pending")
                .isFalse();
        assertWaitsOnModifyIndex();
        assertThat(checkAndSet(before)).isTrue();
    }

    @Test
    void aRestoreRejectsAnEarlierIndexThatHappensToMatch() {
        try (TestServer other = new TestCluster(1).start(0)) {
            server.put(KEY, "seen");
            other.put(KEY, "unseen");
            DirEntry before = row(server);
            assertThat(before.raftIndex()).isEqualTo(row(other).raftIndex());
            var open = server.watch(KEY, before.raftIndex().modifyIndex());

            TestRestores.restore(other, server);

            assertThat(open.value().meta().index())
                    .isEqualTo(row(server).raftIndex().modifyIndex())
                    .isGreaterThan(before.raftIndex().modifyIndex());
            assertThat(checkAndSet(before)).isFalse();
            assertThat(row(server).value()).isEqualTo(Bytes.of("unseen"));
            assertWaitsOnModifyIndex();
        }
    }

    @Test
    void aRestoreSharesEqualValuesThatHaveOtherIndexes() {
        try (TestServer other = new TestServer()) {
            List.of(server, other).forEach(each -> each.put(KEY, "same"));
            Bytes value = row(server).value();
            TestRestores.restore(other, server);
            assertThat(row(server).value()).isSameAs(value);
        }
    }
}
