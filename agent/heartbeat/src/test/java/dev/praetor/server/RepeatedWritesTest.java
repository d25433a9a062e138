package dev.praetor.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.SeedSource;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.SyncChanges;
import dev.praetor.model.kv.SyncEntry;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.Ticket;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.protocol.settings.QueryTimes;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.delivery.ClientRouter;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.rpc.delivery.PingedBases;
import dev.praetor.rpc.delivery.ServerClient;
import dev.praetor.rpc.delivery.TicketRouter;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.receipt.Receipts;
import dev.praetor.state.session.ListSessions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** A client agent in front of three servers, on a network that loses responses and delivers requests late. */
class RepeatedWritesTest {

    private static final String UNKNOWN = "rpc error making call: EOF";
    private static final Duration HOLD = Duration.ofSeconds(7);
    private static final CallTimes TIMES = new CallTimes(() -> Duration.ofSeconds(60), HOLD, QueryTimes.DEFAULT);

    /** What happens to the next write. */
    private enum Fault {
        NONE,
        LOST_RESPONSE,
        /** The server freezes before it forwards the write, and does that when it resumes. */
        FROZEN_SERVER,
        /** The leader is cut off as it receives the write. */
        FROZEN_LEADER
    }

    private final TestCluster cluster = new TestCluster(3);
    private final List<TestServer> servers = List.of(cluster.start(0), cluster.start(1), cluster.start(2));
    private final LeaderHold hold = LeaderHold.ofClient(HOLD, cluster.timers, Runnable::run, new Random(1));
    private final Deque<Fault> faults = new ArrayDeque<>();
    private final List<Runnable> lateWrites = new ArrayList<>();
    private final List<String> methods = new ArrayList<>();
    private int current = 1;
    private Runnable beforeRepeat = () -> {};
    private UnaryOperator<Ticket> onTheWay = ticket -> ticket;

    private final Router held = new ClientRouter(
            new ServerClient(
                    new Network(),
                    () -> Objects.requireNonNull(cluster.links().servers().server(TestCluster.id(current))),
                    TIMES,
                    cluster.clock),
            hold);
    private final Router client = new TicketRouter(
            new Attempts(), TestServer.DATACENTER, new PingedBases(held, () -> false, cluster.clock), hold);

    private final class Attempts implements Router {
        @Override
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            Ticket ticket = caller.ticket();
            if (ticket != null && ticket.repeat()) {
                beforeRepeat.run();
            }
            return held.call(method, request, ticket == null ? caller : caller.with(onTheWay.apply(ticket)));
        }
    }

    private final class Network implements CallClient {
        @Override
        public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
            methods.add(method);
            CallClient calls = cluster.links().calls();
            Fault fault = method.equals("Status.Ping") || faults.isEmpty() ? Fault.NONE : faults.remove();
            Runnable deliver = () -> calls.call(server, method, body, timeout).whenDone(_ -> {});
            switch (fault) {
                case NONE -> {
                    return calls.call(server, method, body, timeout);
                }
                case FROZEN_LEADER -> {
                    cluster.consensus.isolate(List.of(TestCluster.id(servers.indexOf(leader()))));
                    cluster.timers.schedule(Duration.ofSeconds(5), cluster.consensus::heal);
                    return calls.call(server, method, body, timeout);
                }
                case LOST_RESPONSE -> deliver.run();
                case FROZEN_SERVER -> lateWrites.add(deliver);
            }
            current = (current + 1) % servers.size();
            PendingReply<byte[]> broken = new PendingReply<>();
            cluster.timers.schedule(
                    Duration.ofMillis(500), () -> broken.fail(new CallFailedException("EOF", true, null)));
            return broken;
        }

        @Override
        public void close() {}
    }

    RepeatedWritesTest() {
        cluster.timers.advance(TestCluster.ELECTION.plusSeconds(4));
    }

    @AfterEach
    void close() {
        hold.close();
        cluster.close();
    }

    private TestServer leader() {
        return servers.stream()
                .filter(server -> server.node.consensus().leadership().leading())
                .findFirst()
                .orElseThrow();
    }

    private <Q, R> TestServer.Call<R> send(Router router, Method<Q, R> method, Q request, Fault... injected) {
        Collections.addAll(faults, injected);
        TestServer.Call<R> call = new TestServer.Call<>(router.call(method, request, Caller.SELF));
        cluster.timers.advance(Duration.ofSeconds(faults.isEmpty() && call.isDone() ? 0 : 8));
        return call;
    }

    private static KVSRequest write(String operation, String key, String value, long index) {
        DirEntry entry = new DirEntryBuilder()
                .key(Bytes.of(key))
                .value(Bytes.of(value))
                .raftIndex(new RaftIndex(0, index))
                .build();
        return new KVSRequest("", operation, entry, TestServer.NO_TOKEN);
    }

    private @Nullable DirEntry stored(String key) {
        return KeyReads.get(leader().node.consensus().snapshot(), Bytes.of(key));
    }

    private String value(String key) {
        DirEntry entry = stored(key);
        return entry == null ? "0" : String.valueOf(entry.value());
    }

    /** Returns the acknowledged increments. */
    private int count(long seed) {
        Random random = new Random(seed);
        int acknowledged = 0;
        for (int round = 0; round < 40; round++) {
            Fault fault = Fault.values()[round % Fault.values().length];
            current = random.nextInt(servers.size());
            DirEntry counter = stored("counter");
            KVSRequest increment = write(
                    "cas",
                    "counter",
                    Integer.toString(Integer.parseInt(value("counter")) + 1),
                    counter == null ? 0 : counter.raftIndex().modifyIndex());
            Fault second = fault != Fault.FROZEN_LEADER && random.nextBoolean() ? Fault.FROZEN_SERVER : Fault.NONE;
            acknowledged +=
                    send(client, KvMethods.APPLY, increment, fault, second).value() ? 1 : 0;
            faults.clear();
            send(client, KvMethods.APPLY, write("set", "round", "r" + round, 0), Fault.FROZEN_SERVER)
                    .value();
        }
        Collections.shuffle(lateWrites, random);
        send(client, KvMethods.APPLY, write("set", "round", "last", 0)).value();
        lateWrites.forEach(Runnable::run);
        return acknowledged;
    }

    @ParameterizedTest
    @SeedSource(count = 3)
    void counterEqualsAcknowledgedIncrements(long seed) {
        assertThat(count(seed)).isEqualTo(40);
        assertThat(value("counter")).isEqualTo("40");
        assertThat(value("round")).isEqualTo("last");
    }

    /** Shows that the previous test depends on deduplication. */
    @Test
    void counterIsWrongIfEveryAttemptIsANewWrite() {
        Random ids = new Random(1);
        onTheWay = ticket -> new Ticket(ids.nextLong(), ids.nextLong(), ticket.base(), ticket.repeat());
        int acknowledged = count(1);
        assertThat(Integer.parseInt(value("counter"))).isGreaterThan(acknowledged);
        assertThat(value("round")).isNotEqualTo("last");
    }

    @Test
    void serversRepeatTheirOwnWrites() {
        for (boolean onLeader : List.of(true, false)) {
            int old = servers.indexOf(leader());
            TestServer entry = servers.get(onLeader ? old : (old + 1) % servers.size());
            cluster.consensus.isolate(List.of(TestCluster.id(old)));
            cluster.timers.schedule(Duration.ofSeconds(4), cluster.consensus::heal);
            assertThat(send(entry.node.router(), KvMethods.APPLY, write("cas", "k" + onLeader, "v", 0))
                            .value())
                    .isTrue();
            assertThat(value("k" + onLeader)).isEqualTo("v");
        }
    }

    /** The transaction's result is far too large for a receipt, and a second application would fail its condition. */
    @Test
    void largeSyncSurvivesEveryFault() {
        for (Fault fault : Fault.values()) {
            List<SyncEntry> set = IntStream.range(0, 2_000)
                    .mapToObj(number -> new SyncEntry(Bytes.of("shop/" + number), Bytes.of(fault.name()), 0))
                    .toList();
            long planned = leader().node.consensus().snapshot().index();
            SyncRequest sync = new SyncRequest(
                    "",
                    Bytes.of("shop/"),
                    new SyncChanges(set, null),
                    true,
                    planned,
                    false,
                    false,
                    "m",
                    TestServer.NO_TOKEN);
            assertThat(send(client, KvMethods.SYNC, sync, fault).value()).isTrue();
            assertThat(value("shop/1999")).isEqualTo(fault.name());
        }
        lateWrites.forEach(Runnable::run);
        assertThat(value("shop/0")).isEqualTo(Fault.FROZEN_LEADER.name());
    }

    /** The follower gives the write back when it sees the new leader. */
    @Test
    void writeLeavesAFrozenLeader() {
        cluster.freeze(0);
        cluster.timers.schedule(Duration.ofMillis(100), () -> cluster.consensus.isolate(List.of(TestCluster.id(0))));
        assertThat(send(client, KvMethods.APPLY, write("cas", "k", "v", 0)).value())
                .isTrue();
        assertThat(methods)
                .filteredOn(method -> method.startsWith(AllMethods.TICKETED))
                .hasSize(2);
        assertThat(value("k")).isEqualTo("v");
    }

    @Test
    void duplicateAddsNoEntryAndWakesNoWatcher() {
        List<TestServer.Call<?>> watches = new ArrayList<>();
        List<Long> indexes = new ArrayList<>();
        beforeRepeat = () -> {
            indexes.add(leader().node.consensus().snapshot().index());
            watches.add(leader().watch("k", leader().get("k").meta().index()));
        };
        TestServer.Call<Boolean> call = send(client, KvMethods.APPLY, write("set", "k", "v", 0), Fault.LOST_RESPONSE);
        assertThat(indexes).containsExactly(call.response().writeIndex());
        assertThat(leader().node.consensus().snapshot().index()).isEqualTo(indexes.getFirst());
        assertThat(watches.getFirst().isDone()).isFalse();
    }

    @Test
    void repeatGetsTheSameSession() {
        send(
                        client,
                        CatalogMethods.REGISTER,
                        new RegisterRequestBuilder()
                                .node("n")
                                .address("10.0.0.1")
                                .build(),
                        Fault.LOST_RESPONSE)
                .value();
        SessionRequest create = new SessionRequest(
                "", "create", new SessionBuilder().node("n").ttl("60s").build(), TestServer.NO_TOKEN);
        String id = send(client, SessionMethods.APPLY, create, Fault.FROZEN_SERVER, Fault.LOST_RESPONSE)
                .value();
        lateWrites.forEach(Runnable::run);
        assertThat(new ListSessions().run(leader().node.consensus().snapshot()).value())
                .extracting(Session::id)
                .containsExactly(id);
        assertThat(leader().node.expiringSessions()).isOne();
    }

    @Test
    void sessionExpiresEvenIfItsCreationWasCanceled() {
        leader().call(
                        CatalogMethods.REGISTER,
                        new RegisterRequestBuilder()
                                .node("n")
                                .address("10.0.0.1")
                                .build());
        SessionRequest create = new SessionRequest(
                "", "create", new SessionBuilder().node("n").ttl("10s").build(), TestServer.NO_TOKEN);
        TestServer leader = leader();
        int number = servers.indexOf(leader);
        cluster.delay(number);
        Reply<RpcResponse<String>> reply = leader.node.router().call(SessionMethods.APPLY, create, Caller.SELF);
        assertThat(new TestServer.Call<>(reply).isDone()).isFalse();
        reply.cancel();
        cluster.resume(number);
        assertThat(new ListSessions().run(leader.node.consensus().snapshot()).value())
                .hasSize(1);

        cluster.timers.advance(Duration.ofSeconds(21));
        assertThat(new ListSessions().run(leader.node.consensus().snapshot()).value())
                .isEmpty();
    }

    @Test
    void repeatGetsTheOriginalRejection() {
        String plain = send(client, KvMethods.APPLY, write("lock", "k", "", 0)).error();
        current = 0;
        assertThat(send(client, KvMethods.APPLY, write("lock", "k", "", 0), Fault.LOST_RESPONSE)
                        .error())
                .isEqualTo(plain);
    }

    private static TxnRequest transaction(String... verbs) {
        List<TxnOp> operations = IntStream.range(0, verbs.length)
                .mapToObj(each -> new TxnOp(
                        new TxnKVOp(verbs[each], write("", "k", "v", 0).dirEnt()), null, null, null, null))
                .toList();
        return new TxnRequest("", operations, TestServer.NO_TOKEN);
    }

    @Test
    void transactionGetsItsOriginalResultsUnlessTheyWereTooLarge() {
        beforeRepeat = () -> leader().put("k", "newer");
        TxnResponse response = send(client, TxnMethods.APPLY, transaction("cas", "get"), Fault.LOST_RESPONSE)
                .value();
        assertThat(Objects.requireNonNull(response.results()).getLast().kv())
                .extracting(entry -> String.valueOf(entry.value()))
                .isEqualTo("v");

        assertThat(send(client, TxnMethods.APPLY, transaction("set", "get-tree"), Fault.LOST_RESPONSE)
                        .error())
                .isEqualTo(UNKNOWN);
        assertThat(value("k")).isEqualTo("newer");
        assertThat(send(client, TxnMethods.APPLY, transaction("set", "get-tree"), Fault.FROZEN_SERVER)
                        .value()
                        .results())
                .hasSize(2);
    }

    /** The frozen server may still forward the original, so a repeat must not report that nothing happened. */
    @Test
    void repeatWithoutAReceiptKeepsTheOutcomeUnknown() {
        assertThat(send(client, TxnMethods.APPLY, transaction("no-such-verb"), Fault.FROZEN_SERVER)
                        .error())
                .isEqualTo(UNKNOWN);

        beforeRepeat = () -> servers.forEach(TestServer::close);
        assertThat(send(client, KvMethods.APPLY, write("set", "k", "v", 0), Fault.FROZEN_SERVER)
                        .error())
                .isEqualTo(UNKNOWN);
    }

    @Test
    void anotherCallersTransactionsDoNotPreventARepeat() {
        String[] verbs = Collections.nCopies(17, "get").toArray(String[]::new);
        verbs[0] = "set";
        beforeRepeat = () -> IntStream.range(0, 140).forEach(_ -> leader().call(TxnMethods.APPLY, transaction(verbs)));
        for (Fault fault : List.of(Fault.LOST_RESPONSE, Fault.FROZEN_SERVER)) {
            assertThat(send(client, KvMethods.APPLY, write("cas", fault.name(), "v", 0), fault)
                            .value())
                    .isTrue();
        }
        assertThat(leader().node
                        .consensus()
                        .snapshot()
                        .table(Receipts.RECEIPTS)
                        .rows()
                        .size())
                .isEqualTo(282);
    }

    @Test
    void expiredFirstAttemptGetsANewTicket() {
        onTheWay = ticket -> {
            onTheWay = later -> later;
            return new Ticket(ticket.high(), ticket.low(), -1, false);
        };
        assertThat(send(client, KvMethods.APPLY, write("cas", "k", "v", 0), Fault.NONE, Fault.LOST_RESPONSE)
                        .value())
                .isTrue();
        assertThat(methods).doesNotContain("KVS.Apply");
    }

    @Test
    void writeWithoutAUsableBaseIsSentWithoutATicketButARepeatIsNot() {
        onTheWay = ticket -> new Ticket(ticket.high(), ticket.low(), -1, ticket.repeat());
        assertThat(send(client, KvMethods.APPLY, write("cas", "k", "v", 0)).value())
                .isTrue();
        String ticketed = AllMethods.TICKETED + "KVS.Apply";
        assertThat(methods).containsExactly("Status.Ping", ticketed, "Status.Ping", ticketed, "KVS.Apply");

        assertThat(send(client, KvMethods.APPLY, write("set", "k", "w", 0), Fault.FROZEN_SERVER)
                        .error())
                .isEqualTo(UNKNOWN);
        assertThat(value("k")).isEqualTo("v");
    }

    @Test
    void anotherTokenCannotUseATicket() {
        Caller caller = Caller.SELF.with(
                new Ticket(1, 2, leader().node.consensus().snapshot().index(), false));
        List<Boolean> results = new ArrayList<>();
        for (String token : List.of("a", "b", "a")) {
            KVSRequest create =
                    new KVSRequest("", "cas", write("", "k", token, 0).dirEnt(), new WriteRequest(token));
            results.add(new TestServer.Call<>(held.call(KvMethods.APPLY, create, caller)).value());
        }
        assertThat(results).containsExactly(true, false, true);
    }
}
