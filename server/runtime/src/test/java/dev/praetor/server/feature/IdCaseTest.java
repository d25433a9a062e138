package dev.praetor.server.feature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.query.ServiceQueryBuilder;
import dev.praetor.model.request.SessionSpecificRequest;
import dev.praetor.model.session.IndexedSessions;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.TestRestores;
import dev.praetor.server.TestServer;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.kv.KeyStateModule;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.query.QueryTables;
import dev.praetor.state.session.GetSession;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Session IDs in another letter case. The expected results are those of Consul 1.21.4. */
final class IdCaseTest {

    /** Returns the new session's ID in uppercase. */
    private static String createSession(TestServer server) {
        return server.call(
                        SessionMethods.APPLY,
                        new SessionRequest(
                                "",
                                "create",
                                new SessionBuilder()
                                        .node(TestServer.NODE)
                                        .ttl("10s")
                                        .lockDelay(Duration.ofSeconds(15))
                                        .build(),
                                TestServer.NO_TOKEN))
                .toUpperCase(Locale.ROOT);
    }

    private static SessionRequest destroy(String id) {
        return new SessionRequest("", "destroy", new SessionBuilder().id(id).build(), TestServer.NO_TOKEN);
    }

    private static String lower(String id) {
        return id.toLowerCase(Locale.ROOT);
    }

    private static StateSnapshot state(TestServer server) {
        return server.node.consensus().snapshot();
    }

    private static String holder(StateSnapshot state) {
        return KeyReads.get(state, Bytes.of("k")).session();
    }

    private static DirEntry lock(String id) {
        return new DirEntryBuilder().key(Bytes.of("k")).session(id).build();
    }

    @Test
    void aLockKeepsItsSpellingAndEndsWithItsSession() {
        try (TestServer server = new TestServer()) {
            String id = createSession(server);

            assertThat(server.key("lock", "k", "", id)).isTrue();
            assertThat(holder(state(server))).isEqualTo(id);
            assertThat(server.key("lock", "k", "", lower(id))).isFalse();
            assertThat(server.key("unlock", "k", "", lower(id))).isFalse();

            server.call(SessionMethods.APPLY, destroy(lower(id)));
            assertThat(holder(state(server))).isEmpty();
            assertThat(server.key("lock", "k", "", createSession(server)))
                    .as("during the lock delay")
                    .isFalse();
        }
    }

    @Test
    void aTransactionLocksUntilTheSessionExpires() {
        try (TestServer server = new TestServer()) {
            String id = createSession(server);
            TxnOp operation = new TxnOp(new TxnKVOp("lock", lock(id)), null, null, null, null);

            server.call(TxnMethods.APPLY, new TxnRequest("", List.of(operation), TestServer.NO_TOKEN));
            assertThat(holder(state(server))).isEqualTo(id);
            server.advance(Duration.ofSeconds(25));
            assertThat(holder(state(server))).isEmpty();
        }
    }

    @Test
    void aPreparedQueryEndsWithItsSession() {
        try (TestServer server = new TestServer()) {
            String id = createSession(server);
            PreparedQuery query = new PreparedQueryBuilder()
                    .session(id)
                    .service(new ServiceQueryBuilder().service("web").build())
                    .build();

            server.call(QueryMethods.APPLY, new PreparedQueryRequest("", "create", query, TestServer.NO_TOKEN));
            assertThat(state(server).table(QueryTables.QUERIES).rows().size()).isOne();
            server.call(SessionMethods.APPLY, destroy(id));
            assertThat(state(server).table(QueryTables.QUERIES).rows().size()).isZero();
        }
    }

    @Test
    void renewingWatchingAndDestroyingIgnoreTheCase() {
        try (TestServer server = new TestServer()) {
            String id = createSession(server);
            server.advance(Duration.ofSeconds(15));
            server.call(SessionMethods.RENEW, new SessionSpecificRequest("", id, id, TestServer.DEFAULT));
            server.advance(Duration.ofSeconds(15));
            assertThat(GetSession.find(state(server), id).id()).isEqualTo(lower(id));

            TestServer.Call<IndexedSessions> watch = server.start(
                    SessionMethods.GET,
                    new SessionSpecificRequest(
                            "", id, id, TestServer.blocking(state(server).index())));
            assertThat(watch.isDone()).isFalse();
            server.call(SessionMethods.APPLY, destroy(id));

            assertThat(watch.value().sessions()).isNullOrEmpty();
            assertThatThrownBy(() -> server.key("lock", "k", "", id)).hasMessageContaining("invalid session");
        }
    }

    @Test
    void aRestoredLockEndsWithItsSession() {
        try (TestServer source = new TestServer();
                TestServer target = new TestServer()) {
            String id = createSession(source);
            source.key("lock", "k", "", id);
            TestRestores.restore(source, target);

            target.call(SessionMethods.APPLY, destroy(lower(id)));
            assertThat(holder(state(target))).isEmpty();
        }
    }

    @Test
    void logEntriesFromBeforeTheFirstUseKeepTheirOutcome() {
        try (TestServer server = new TestServer()) {
            String id = createSession(server);
            StateMachine machine = new StateMachine();
            long index = state(server).index();
            // A restore keeps the new machine's features, which are none.
            machine.replace(index, state(server), true);

            machine.apply(
                    index + 1,
                    new Command(KeyStateModule.KVS, new KVSRequest("", "lock", lock(id), TestServer.NO_TOKEN)));
            machine.apply(index + 2, new Command(MessageType.SESSION, destroy(id)));

            assertThat(KeyReads.get(machine.snapshot(), Bytes.of("k"))).isNull();
            assertThat(GetSession.find(machine.snapshot(), id)).isNotNull();
        }
    }
}
