package dev.praetor.migration.standby;

import static dev.praetor.migration.standby.TwoClusters.CONSUL;
import static dev.praetor.migration.standby.TwoClusters.ORIGIN;
import static dev.praetor.migration.standby.TwoClusters.ROOT;
import static dev.praetor.model.migration.MigrationRecord.ACTIVE;
import static dev.praetor.model.migration.MigrationRecord.SEALING;
import static dev.praetor.model.migration.MigrationRecord.STANDBY;
import static dev.praetor.model.migration.MigrationRecord.UNSEALING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.build.Seed;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.KeyRequestCodec;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.wire.Codecs;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.ChannelTakeover;
import dev.praetor.rpc.delivery.CallBodies;
import dev.praetor.server.phase.PhaseGate;
import dev.praetor.server.snapshot.RestoreProposals;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.migration.MigrationStateModule;
import dev.praetor.state.modules.MessageType;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class RelayTest {
    private final TwoClusters clusters = new TwoClusters(true);
    private final LocalCluster praetor = clusters.standby(1).cluster();
    private final long term = clusters.node(1).consensus().leadership().term();

    @AfterEach
    void stop() {
        clusters.close();
    }

    private void advance(int seconds) {
        clusters.timers.advance(Duration.ofSeconds(seconds));
    }

    private static <T> CompletableFuture<T> future(Reply<T> reply) {
        CompletableFuture<T> future = new CompletableFuture<>();
        reply.whenDone(outcome -> {
            switch (outcome) {
                case Outcome.Success<T>(T value) -> future.complete(value);
                case Outcome.Failure<T>(Throwable cause) -> future.completeExceptionally(cause);
            }
        });
        return future;
    }

    /** Calls a server's port, as a client agent does. */
    private <Q, R> CompletableFuture<R> call(int port, Method<Q, R> method, Q request) {
        return future(clusters.node(port)
                .calls()
                .call(method.name(), CallBodies.encode(request, method.requestCodec()), ORIGIN)
                .map(body -> CallBodies.decode(body, method.replyCodec())));
    }

    private static KVSRequest set(String key) {
        return new KVSRequest(
                "", "set", new DirEntryBuilder().key(Bytes.of(key)).build(), new WriteRequest(ROOT));
    }

    private CompletableFuture<Boolean> put(int port, String key) {
        return call(port, KvMethods.APPLY, set(key));
    }

    private static KeyRequest query(String key, boolean stale, long index) {
        return new KeyRequest(
                "",
                Bytes.of(key),
                new QueryOptionsBuilder()
                        .token(ROOT)
                        .allowStale(stale)
                        .minQueryIndex(index)
                        .build());
    }

    private StateSnapshot state(int port) {
        return clusters.node(port).consensus().snapshot();
    }

    private boolean stores(int port, String key) {
        return KeyReads.get(state(port), Bytes.of(key)) != null;
    }

    private Submission propose(int port) {
        return future(clusters.node(port)
                        .consensus()
                        .apply(new Command(MessageType.KVS, set("direct")), Consensus.ANY_TERM))
                .resultNow();
    }

    private void enter(String phase) throws IOException {
        praetor.commit(term, new MigrationRecord(phase, 1001, 0, 0, List.of()));
        advance(1);
    }

    private void copy() throws IOException {
        praetor.restore(term, clusters.snapshotOf(CONSUL));
    }

    private void replaceConsulMethod(String name, CallHandler handler) {
        clusters.ports.put(
                CONSUL,
                (method, body, origin) ->
                        (method.equals(name) ? handler : clusters.node(CONSUL).calls()).call(method, body, origin));
    }

    @Test
    void relaysRequestsAndStoresOnlyItsPhase() {
        assertThat(put(2, "a")).isCompleted();
        assertThat(call(1, KvMethods.GET, query("a", true, 0)).resultNow().entries())
                .hasSize(1);
        advance(120);
        assertThat(stores(CONSUL, "a")).isTrue();
        assertThat(stores(1, "a")).isFalse();
        assertThat(CatalogReads.node(state(1), "server-1")).isNull();
        assertThat(MigrationStateModule.read(state(3))).isEqualTo(StoredMigration.INITIAL);
        assertThat(clusters.fatalErrors).isEmpty();
    }

    @Test
    void relaysUnknownMethodsUnchangedWhateverTheirBody() {
        replaceConsulMethod("Future.Echo", (_, body, _) -> Reply.of(body));
        Random random = new Random(Seed.VALUE);
        for (int round = 0; round < 2_000; round++) {
            byte[] body = CallBodies.encode(query("a", true, 7), KeyRequestCodec.INSTANCE);
            body[random.nextInt(body.length)] = (byte) random.nextInt();
            assertThat(future(clusters.node(2).calls().call("Future.Echo", body.clone(), ORIGIN))
                            .resultNow())
                    .isEqualTo(body);
        }
    }

    @Test
    void doesNotLendItsCertificateToAnInsecureConnection() {
        byte[] body = CallBodies.encode(set("a"), KVSRequestCodec.INSTANCE);
        assertThat(future(clusters.node(1).calls().call("KVS.Apply", body, new CallOrigin(ORIGIN.address(), true)))
                        .exceptionNow())
                .hasMessageContaining("can't find service");
    }

    @Test
    void reportsRaftStatusOnlyToItsOwnPeers() {
        assertThat(call(2, StatusMethods.RAFT_STATS, Nothing.INSTANCE).exceptionNow())
                .hasMessageContaining("non-voter");
        assertThat(call(2, StatusMethods.PEERS, DCSpecificRequestCodec.ZERO).resultNow())
                .containsExactly("127.0.0.1:9");
        advance(15);
        assertThat(clusters.node(1).serverHealth().servers()).hasSize(3);
        assertThat(clusters.node(1).serverHealth().healthy()).isTrue();
    }

    @Test
    void resolvesTokensAtConsulEvenDuringAHold() throws IOException {
        praetor.hold(term);
        TokenResolver tokens = clusters.node(2).tokenResolver();
        assertThat(future(Objects.requireNonNull(tokens.resolveAsync(ROOT)))).isCompleted();
        assertThat(future(Objects.requireNonNull(tokens.resolveAsync("unknown")))
                        .exceptionNow())
                .hasMessage("ACL not found");
    }

    @Test
    void acceptsTheSecretOfConsulsServersAfterTheTakeover() throws IOException {
        var entry = new SystemMetadataEntry(ConsulServerToken.KEY, "secret", new RaftIndex(0, 0));
        var upsert = new SystemMetadataRequest("dc1", SystemMetadataRequest.UPSERT, entry, new WriteRequest(""));
        Consensus consul = clusters.node(CONSUL).consensus();
        var _ = consul.apply(
                new Command(MessageType.SYSTEM_METADATA, upsert),
                consul.leadership().term());
        copy();
        enter(ACTIVE);
        TokenResolver tokens = clusters.node(1).tokenResolver();
        assertThat(tokens.of("secret").allows(Resource.ACL, Access.WRITE, "")).isTrue();
        assertThatThrownBy(() -> tokens.of("secre")).hasMessageContaining("ACL not found");
        assertThatThrownBy(() -> clusters.node(CONSUL).tokenResolver().of("secret"))
                .as("a server without the setting")
                .hasMessageContaining("ACL not found");
    }

    @Test
    void neverRepeatsAWriteThatConsulMayHaveReceived() {
        AtomicInteger received = new AtomicInteger();
        replaceConsulMethod(
                "KVS.Apply",
                (_, _, _) -> Reply.failed(new CallFailedException("EOF", received.incrementAndGet() > 1, null)));
        CompletableFuture<Boolean> write = put(1, "a");
        advance(10);
        assertThat(write.exceptionNow()).hasMessageContaining("EOF");
        assertThat(received).hasValue(2);
    }

    @Test
    void sendsOnlyStaleReadsToAServerThatFollowsPraetor() throws IOException {
        assertThat(put(1, "a")).isCompleted();
        praetor.hold(term);
        replaceConsulMethod("Status.Leader", (_, _, _) -> Reply.of(CallBodies.encode("127.0.0.1:1", Codecs.STRING)));
        praetor.release(term);
        CompletableFuture<Boolean> write = put(1, "b");
        assertThat(call(1, KvMethods.GET, query("a", true, 0))).isCompleted();
        advance(8);
        assertThat(write.exceptionNow()).hasMessageStartingWith("No cluster leader");
    }

    @Test
    void holdsAllButStaleReadsOnEveryServerUntilTheRelease() throws IOException {
        praetor.hold(term);
        List<CompletableFuture<?>> held =
                List.of(put(1, "a"), put(2, "b"), call(3, KvMethods.GET, query("a", false, 0)));
        enter(STANDBY);
        advance(20);
        assertThat(held).noneMatch(Future::isDone);
        assertThat(call(3, KvMethods.GET, query("a", true, 0))).isCompleted();
        praetor.release(term);
        advance(1);
        assertThat(held).allMatch(request -> request.state() == Future.State.SUCCESS);
        assertThat(stores(CONSUL, "b")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {STANDBY, SEALING, UNSEALING})
    void endsAHoldWithTheTermUnlessAPhaseWasCommitted(String phase) throws IOException {
        praetor.hold(term);
        enter(phase);
        CompletableFuture<Boolean> write = put(3, "a");
        clusters.raft.isolate(List.of(TwoClusters.id(1)));
        advance(10);
        assertThat(write.isDone()).isEqualTo(phase.equals(STANDBY));
        assertThatThrownBy(() -> enter(ACTIVE)).isInstanceOf(IOException.class);
        advance(120);
        assertThat(write).isDone();
        assertThat(stores(CONSUL, "a")).isEqualTo(phase.equals(STANDBY));
    }

    @Test
    void servesHeldWritesItselfOnceActive() throws IOException {
        praetor.hold(term);
        CompletableFuture<Boolean> write = put(2, "a");
        copy();
        enter(SEALING);
        enter(ACTIVE);
        assertThat(write).isCompleted();
        assertThat(stores(3, "a")).isTrue();
        assertThat(stores(CONSUL, "a")).isFalse();
        assertThat(CatalogReads.node(state(1), "server-2")).isNotNull();
        assertThatThrownBy(this::copy).as("a late copy").isInstanceOf(IOException.class);
        assertThat(stores(3, "a")).isTrue();
    }

    @Test
    void endsBlockingQueriesAtEachSwitch() throws IOException {
        assertThat(put(1, "a")).isCompleted();
        copy();
        for (String phase : List.of(ACTIVE, STANDBY)) {
            KeyRequest query = query(
                    "a",
                    false,
                    call(2, KvMethods.GET, query("a", false, 0))
                            .resultNow()
                            .meta()
                            .index());
            CompletableFuture<IndexedDirEntries> remote = call(2, KvMethods.GET, query);
            CompletableFuture<RpcResponse<IndexedDirEntries>> own =
                    future(clusters.node(1).router().call(KvMethods.GET, query, Caller.SELF));
            assertThat(remote).isNotDone();
            assertThat(own).isNotDone();
            enter(phase);
            assertThat(remote.resultNow().entries()).hasSize(1);
            assertThat(own.resultNow().value().entries()).hasSize(1);
        }
    }

    @Test
    void expiresSessionsOnlyWhileActiveAndNotHeld() throws IOException {
        Session session = new SessionBuilder().node("server-9").ttl("10s").build();
        assertThat(call(1, SessionMethods.APPLY, new SessionRequest("", "create", session, new WriteRequest(ROOT))))
                .isCompleted();
        copy();
        advance(60);
        enter(ACTIVE);
        assertThat(clusters.node(1).expiringSessions()).isOne();
        praetor.hold(term);
        assertThat(clusters.node(1).expiringSessions()).isZero();
        assertThat(propose(1)).isInstanceOf(Submission.NotAccepted.class);
        advance(60);
        praetor.release(term);
        advance(10);
        assertThat(clusters.node(1).expiringSessions()).isOne();
        advance(20);
        assertThat(clusters.node(1).expiringSessions()).isZero();
        assertThat(propose(1)).isInstanceOf(Submission.Applied.class);
    }

    @Test
    void drainsTheWritesInFlight() throws InterruptedException {
        PendingReply<Submission> slow = new PendingReply<>();
        WriteBarrier barrier =
                new WriteBarrier(new ForwardingConsensus(clusters.node(1).consensus()) {
                    @Override
                    public Reply<Submission> apply(Command command, long expectedTerm) {
                        return slow;
                    }
                });
        barrier.apply(new Command(MessageType.KVS, set("a")), term).cancel();
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> barrier.drain(term)).isInstanceOf(InterruptedException.class);
        slow.succeed(new Submission.Applied(1, true));
        barrier.drain(term);
    }

    @ParameterizedTest
    @ValueSource(strings = {STANDBY, SEALING, UNSEALING})
    void admitsNoWriteUnlessActiveEvenWithoutTheSetting(String phase) throws IOException {
        copy();
        enter(phase);
        assertThat(propose(1)).isEqualTo(new Submission.NotAccepted(ErrorCode.NO_LEADER, PhaseGate.INACTIVE));
        clusters.restartAll(false);
        for (int port = 1; port <= 3; port++) {
            List<CompletableFuture<?>> requests = List.of(
                    put(port, "a"),
                    call(port, KvMethods.GET, query("a", true, 0)),
                    call(port, StatusMethods.RAFT_STATS, Nothing.INSTANCE));
            advance(30);
            assertThat(requests).allMatch(CompletableFuture::isCompletedExceptionally);
            assertThat(propose(port)).isEqualTo(new Submission.NotAccepted(ErrorCode.NO_LEADER, PhaseGate.INACTIVE));
        }
    }

    @Test
    void needsNoSettingOnceActive() throws IOException {
        copy();
        enter(ACTIVE);
        clusters.restartAll(false);
        assertThat(put(2, "a")).isCompleted();
    }

    @Test
    void keepsThePhaseAcrossARestoreAndOmitsItFromSnapshots() throws IOException {
        assertThat(put(1, "a")).isCompleted();
        enter(STANDBY);
        copy();
        assertThat(praetor.record().term()).isEqualTo(1001);
        Export export = praetor.export();
        try (TwoClusters other = new TwoClusters(false);
                InputStream in = export.open()) {
            byte[] exported = in.readAllBytes();
            assertThat((long) exported.length).isEqualTo(export.size());
            Consensus target = other.node(CONSUL).consensus();
            new RestoreProposals(target, target.leadership().term())
                    .restore("user", new ByteArrayInputStream(exported));
            assertThat(KeyReads.get(target.snapshot(), Bytes.of("a"))).isNotNull();
            assertThat(MigrationStateModule.read(target.snapshot())).isNull();
        }
    }

    @Test
    void aClusterWithDataRejectsTheSetting() {
        try (TwoClusters used = new TwoClusters(false)) {
            used.restartAll(true);
            assertThat(used.fatalErrors).containsOnly(StandbyInitializer.HAS_DATA);
            assertThat(MigrationStateModule.read(used.node(1).consensus().snapshot()))
                    .isNull();
        }
    }

    @Test
    void closesGrpcConnectionsAtEachSwitch() throws IOException {
        List<String> served = new ArrayList<>();
        ChannelTakeover port = clusters.standby(2)
                .connections()
                .externalPort((_, _) -> served.add(ACTIVE), (_, _) -> served.add(STANDBY));
        for (String phase : List.of(ACTIVE, STANDBY)) {
            EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
            port.takeOver(channel, ORIGIN);
            praetor.hold(term);
            assertThat(channel.isOpen()).isTrue();
            enter(phase);
            assertThat(channel.isOpen()).isFalse();
        }
        assertThat(served).containsExactly(STANDBY, ACTIVE);
    }

    @Test
    void boundsTheMemoryOfHeldRequests() {
        RequestSwitch requests = new RequestSwitch(
                new ManualClock(),
                clusters.timers,
                Runnable::run,
                clusters.standby(1).times(),
                100);
        requests.setRoute(new Route(true, true));
        Reply<Boolean> first = requests.call(CallKind.WRITE, 60, (_, _) -> Reply.of(true));
        assertThat(future(requests.call(CallKind.WRITE, 60, (_, _) -> Reply.of(true)))
                        .exceptionNow())
                .hasMessageContaining("limit of 100 bytes");
        first.cancel();
        assertThat(future(requests.call(CallKind.WRITE, 60, (_, _) -> Reply.of(true))))
                .isNotDone();
    }
}
