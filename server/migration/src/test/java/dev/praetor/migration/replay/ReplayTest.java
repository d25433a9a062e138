package dev.praetor.migration.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLTemplatedPolicy;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBatchSetRequestCodec;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.HealthCheckDefinitionBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntryCodec;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.model.mesh.VirtualIpOffsets;
import dev.praetor.model.mesh.VirtualIpRange;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.ReplayPosition;
import dev.praetor.model.migration.ReplayRequest;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.DeregisterRequestCodec;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.TombstoneRequest;
import dev.praetor.model.request.TombstoneRequestCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.session.SessionRequestCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.history.Recorder;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.kv.LostLocks;
import dev.praetor.state.kv.Tombstone;
import dev.praetor.state.mesh.VirtualIps;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.snapshot.StateComparison;
import dev.praetor.state.snapshot.StateStreamWriter;
import dev.praetor.state.upgrade.ReplayRule;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules that keep a replica's position true, and the entries that a recording lacks. */
final class ReplayTest {
    private final Recording recording = Recording.of("1.21");
    private final StandbyState standby = new StandbyState(recording, 0);
    private final List<LogEntry> entries = recording.between(0, 1);
    private final long start = recording.index(0);

    ReplayTest() throws IOException {}

    private static <T> LogEntry command(long index, int type, T request, Codec<T> codec) {
        MsgpackWriter out = new MsgpackWriter();
        out.rawByte(type);
        out.value(request, codec);
        return new LogEntry(index, 2, LogEntry.COMMAND, Bytes.wrap(out.toByteArray()), Bytes.EMPTY);
    }

    private static KVSRequest key(String operation, String key) {
        return new KVSRequest(
                "dc1", operation, new DirEntryBuilder().key(Bytes.of(key)).build(), new WriteRequest(""));
    }

    private static LogEntry write(long index, String operation, String key) {
        return command(index, 2, key(operation, key), KVSRequestCodec.INSTANCE);
    }

    private static LogEntry raw(String data, String extensions) {
        HexFormat hex = HexFormat.of();
        return new LogEntry(
                9, 2, LogEntry.COMMAND, Bytes.wrap(hex.parseHex(data)), Bytes.wrap(hex.parseHex(extensions)));
    }

    private void assertRejected(ReplayRequest request, String reason) {
        StateSnapshot before = standby.state();
        assertThat(standby.apply(request))
                .isInstanceOfSatisfying(
                        ApplyError.class, error -> assertThat(error.message()).contains(reason));
        assertThat(standby.state().tables()).isEqualTo(before.tables());
    }

    @Test
    void rejectsAGapAndADuplicate() throws IOException {
        standby.replay(entries.subList(0, 10));

        assertRejected(standby.batch(entries.subList(11, 20)), "but the state is at index " + (start + 10));
        assertRejected(standby.batch(entries.subList(9, 20)), "but the state is at index " + (start + 10));
        standby.replay(entries.subList(10, entries.size()));
        assertThat(standby.difference(1)).isEmpty();
    }

    @Test
    void endsABatchAtAGap() throws IOException {
        assertThat(standby.batch(List.of(entries.get(0), entries.get(2))).next().index())
                .isEqualTo(start + 1);
    }

    @Test
    void rejectsWritesOutOfOrder() throws IOException {
        ReplayRequest batch = standby.batch(entries);

        assertRejected(
                new ReplayRequest(
                        batch.floor(), start, batch.next(), batch.writes().reversed()),
                "out of order");
    }

    @Test
    void rejectsRequestsOfAnEarlierRestore() throws IOException {
        ReplayRequest late = standby.batch(entries);
        standby.restore(0);

        assertThat(standby.position()).isZero();
        assertRejected(standby.batch(entries), "not a replica");
        assertRejected(ReplayRequest.start(late.floor(), late.next()), "another snapshot");
        assertThat(standby.start(0)).isNull();
        assertRejected(late, "another snapshot");
    }

    @Test
    void startsOnlyFromAnUnchangedSnapshot() throws IOException {
        ReplayRequest again = ReplayRequest.start(standby.state().floor(), new ReplayPosition(start, 121));
        assertRejected(again, "no snapshot was just restored");

        standby.enter(MigrationRecord.ACTIVE);
        standby.apply(MessageType.KVS, key("set", "own"));
        standby.enter(MigrationRecord.STANDBY);

        assertThat(standby.position()).isZero();
        assertRejected(again, "no snapshot was just restored");
    }

    @Test
    void continuesAfterOtherPhasesAndRestarts() throws IOException {
        standby.replay(entries.subList(0, 20));
        standby.enter(MigrationRecord.SEALING);
        assertRejected(standby.batch(entries.subList(20, 30)), "not a standby");
        standby.enter(MigrationRecord.STANDBY);
        standby.restart();

        standby.replay(entries.subList(20, entries.size()));

        assertThat(standby.difference(1)).isEmpty();
    }

    @Test
    void keepsConsulsIndexesBelowEveryLaterOne() throws IOException {
        standby.replay(List.of(write(start + 1, "set", "x")));
        long floor = standby.state().floor();
        standby.enter(MigrationRecord.ACTIVE);
        standby.apply(MessageType.KVS, key("set", "y"));

        assertThat(KeyReads.get(standby.state(), Bytes.of("x")).raftIndex())
                .isEqualTo(new RaftIndex(start + 1, start + 1));
        assertThat(floor).isGreaterThan(start + 1);
        assertThat(KeyReads.get(standby.state(), Bytes.of("y")).raftIndex().createIndex())
                .isGreaterThan(floor);
    }

    @Test
    void rejectsAnIndexThatReachesTheFloor() {
        long floor = standby.state().floor();

        assertRejected(new ReplayRequest(floor, start, new ReplayPosition(floor, 121), List.of()), "too far");
    }

    @Test
    void stopsBeforeAnEntryWhoseOutcomeIsUnknown() {
        RegisterRequest registration = new RegisterRequestBuilder()
                .node("new")
                .service(new NodeServiceBuilder()
                        .id("s")
                        .service("s")
                        .meta(Map.of("consul-new", "1"))
                        .build())
                .build();
        List<LogEntry> batch = List.of(
                write(start + 1, "set", "x"),
                command(start + 2, 0, registration, RegisterRequestCodec.INSTANCE),
                write(start + 3, "set", "y"));

        assertThatThrownBy(() -> standby.replay(batch)).hasMessageContaining("entry " + (start + 2));

        assertThat(standby.position()).isEqualTo(start + 1);
        assertThat(KeyReads.get(standby.state(), Bytes.of("x"))).isNotNull();
        assertThat(CatalogReads.node(standby.state(), "new")).isNull();
        assertThat(KeyReads.get(standby.state(), Bytes.of("y"))).isNull();
    }

    @Test
    void reapsTombstonesByConsulsIndex() throws IOException {
        TombstoneRequest reap = new TombstoneRequest("dc1", "reap", start + 3, new WriteRequest(""));

        standby.replay(List.of(
                write(start + 1, "set", "x"),
                write(start + 2, "set", "y"),
                write(start + 3, "delete", "x"),
                write(start + 4, "delete", "y"),
                command(start + 5, 5, reap, TombstoneRequestCodec.INSTANCE)));

        assertThat(standby.state()
                        .table(KeyTables.TOMBSTONES)
                        .rows()
                        .prefix(new byte[0])
                        .toList())
                .containsExactly(new Tombstone(Bytes.of("y"), start + 4));
    }

    @Test
    void startsLockDelaysButRecordsNoHistory() throws IOException {
        Session session = session("s").lockDelay(Duration.ofSeconds(15)).build();
        DirEntry lock = new DirEntryBuilder().key(Bytes.of("x")).session("s").build();

        standby.replay(List.of(
                register(start + 1, new RegisterRequestBuilder()),
                apply(start + 2, "create", session),
                command(start + 3, 2, new KVSRequest("", "lock", lock, new WriteRequest("")), KVSRequestCodec.INSTANCE),
                apply(start + 4, "destroy", session)));

        assertThat(LostLocks.from(standby.lastChanges())).isEqualTo(Map.of(Bytes.of("x"), Duration.ofSeconds(15)));
        List<HistoryRecord> history = new ArrayList<>();
        Recorder.record(standby.lastChanges().commands().getFirst(), 0, Author.CLUSTER, _ -> false, history::add);
        assertThat(history).isEmpty();
    }

    @Test
    void stopsWhereSessionsEndEachOtherThroughACheck() throws IOException {
        HealthCheck check = check("")
                .type("session")
                .definition(
                        new HealthCheckDefinitionBuilder().sessionName("leader").build())
                .build();
        standby.replay(List.of(
                register(start + 1, new RegisterRequestBuilder().check(check)),
                apply(start + 2, "create", session("a").nodeChecks(List.of("c")).build()),
                apply(start + 3, "create", session("b").build())));

        assertThatThrownBy(() -> standby.replay(
                        List.of(apply(start + 4, "destroy", session("b").build()))))
                .hasMessageContaining("several sessions");
    }

    @Test
    void stopsAtAServiceThatConsulMayFailToDelete() throws IOException {
        standby.replay(List.of(register(
                start + 1,
                new RegisterRequestBuilder()
                        .service(service("web"))
                        .check(check("WEB").build()))));
        DeregisterRequest request = new DeregisterRequest("", "new", "web", "", "", new WriteRequest(""));

        assertThatThrownBy(
                        () -> standby.replay(List.of(command(start + 2, 1, request, DeregisterRequestCodec.INSTANCE))))
                .hasMessageContaining("spelled in two ways");
        assertThat(CatalogReads.service(standby.state(), "new", "web")).isNotNull();
    }

    @Test
    void takesTheRangeOfADualStackConsulFromAnotherInstance() throws IOException {
        Recording newest = Recording.of("1.23");
        StandbyState dualStack = new StandbyState(newest, 0);
        ServiceConnect mesh = new ServiceConnect(true, null, null);
        NodeServiceBuilder first = NodeServiceBuilder.from(service("0")).connect(mesh);
        dualStack.replay(List.of(register(newest.index(0) + 1, new RegisterRequestBuilder().service(first.build()))));
        first.taggedAddresses(Map.of("consul-virtual", new ServiceAddress(defaultIpv6(dualStack, "0"), 0)));
        dualStack.apply(
                MessageType.REGISTER,
                new RegisterRequestBuilder()
                        .node("new")
                        .address("fd00::1")
                        .service(first.build())
                        .build());

        NodeService second = NodeServiceBuilder.from(service("s")).connect(mesh).build();
        dualStack.replay(List.of(register(newest.index(0) + 2, new RegisterRequestBuilder().service(second))));

        assertThat(Objects.requireNonNull(CatalogReads.service(dualStack.state(), "new", "s"))
                        .service()
                        .taggedAddresses())
                .containsEntry("consul-virtual", new ServiceAddress(defaultIpv6(dualStack, "s"), second.port()));
    }

    @Test
    void findsTheRangeAlthoughAProxyHasOutlivedItsAddress() throws IOException {
        Recording newest = Recording.of("1.23");
        StandbyState replica = new StandbyState(newest, 0);
        long index = newest.index(0);
        NodeServiceBuilder proxy = NodeServiceBuilder.from(service("proxy"))
                .kind("connect-proxy")
                .proxy(new ConnectProxyConfigBuilder()
                        .destinationServiceName("0")
                        .build());
        NodeService other = NodeServiceBuilder.from(service("s"))
                .connect(new ServiceConnect(true, null, null))
                .build();
        DeregisterRequest removal = new DeregisterRequest("", "new", "0", "", "", new WriteRequest(""));

        replica.replay(List.of(
                register(index + 1, new RegisterRequestBuilder().service(service("0"))),
                register(
                        index + 2,
                        new RegisterRequestBuilder().service(proxy.id("old").build())),
                command(index + 3, 1, removal, DeregisterRequestCodec.INSTANCE),
                register(index + 4, new RegisterRequestBuilder().service(other)),
                register(
                        index + 5,
                        new RegisterRequestBuilder().service(proxy.id("young").build()))));

        assertThat(taggedVirtualIp(replica, "young"))
                .isEqualTo(Objects.requireNonNull(VirtualIps.get(replica.state(), "0"))
                        .address())
                .isNotEqualTo(taggedVirtualIp(replica, "old"));
    }

    private static String taggedVirtualIp(StandbyState standby, String id) {
        NodeService service = Objects.requireNonNull(CatalogReads.service(standby.state(), "new", id))
                .service();
        return Objects.requireNonNull(
                        Objects.requireNonNull(service.taggedAddresses()).get("consul-virtual"))
                .address();
    }

    private static String defaultIpv6(StandbyState standby, String service) {
        return VirtualIpRange.DEFAULT_IPV6.address(VirtualIpOffsets.decode(
                Objects.requireNonNull(VirtualIps.get(standby.state(), service)).offset()));
    }

    @Test
    void stopsAtAVirtualIpThatAGatewayWildcardMayKeep() throws IOException {
        String json =
                "{\"Kind\": \"terminating-gateway\", \"Name\": \"all\", \"Services\": [{\"Name\": \"*\"}, {\"Name\":"
                        + " \"s\"}]}";
        ConfigEntry gateway = JsonReader.decodeWhole(
                Bytes.of(json).array(), TerminatingGatewayConfigEntryCodec.INSTANCE, JsonMode.LENIENT);
        standby.apply(MessageType.CONFIG_ENTRY, new ConfigEntryRequest("", "upsert", gateway, new WriteRequest("")));
        NodeService mesh = NodeServiceBuilder.from(service("s"))
                .connect(new ServiceConnect(true, null, null))
                .build();
        standby.replay(List.of(register(start + 1, new RegisterRequestBuilder().service(mesh))));
        DeregisterRequest request = new DeregisterRequest("", "new", "s", "", "", new WriteRequest(""));

        assertThatThrownBy(
                        () -> standby.replay(List.of(command(start + 2, 1, request, DeregisterRequestCodec.INSTANCE))))
                .hasMessageContaining("wildcard");
    }

    @Test
    void comparesNodesAndRecordsThatSpanSeveralSteps() throws IOException {
        List<LogEntry> large = new ArrayList<>();
        while (large.size() < 1_000) {
            large.add(register(
                    start + 1 + large.size(), new RegisterRequestBuilder().service(service("s" + large.size()))));
        }
        large.add(write(start + 1_001, "set", "k".repeat(600_000)));
        standby.replay(large);
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        StateStreamWriter.write(standby.state(), saved);

        assertThat(StateComparison.difference(standby.state(), new ByteArrayInputStream(saved.toByteArray())))
                .isNull();
        standby.replay(List.of(register(start + 1_002, new RegisterRequestBuilder().service(service("extra")))));
        assertThat(StateComparison.difference(standby.state(), new ByteArrayInputStream(saved.toByteArray())))
                .startsWith("table services has")
                .endsWith("which lacks service \"extra\" on node \"new\"");
    }

    private static LogEntry register(long index, RegisterRequestBuilder request) {
        return command(index, 0, request.node("new").build(), RegisterRequestCodec.INSTANCE);
    }

    private static NodeService service(String id) {
        return new NodeServiceBuilder().id(id).service(id).build();
    }

    private static HealthCheckBuilder check(String serviceId) {
        return new HealthCheckBuilder().node("new").checkId("c").serviceId(serviceId);
    }

    private static SessionBuilder session(String id) {
        return new SessionBuilder().id(id).name("leader").node("new");
    }

    private static LogEntry apply(long index, String operation, Session session) {
        return command(
                index,
                3,
                new SessionRequest("", operation, session, new WriteRequest("")),
                SessionRequestCodec.INSTANCE);
    }

    @Test
    void findsASessionInAnyLetterCase() throws IOException {
        standby.apply(MessageType.SYSTEM_METADATA, UsedFeatures.store(ReplayRule.ID_CASE.feature()));
        Bytes key = Bytes.of("leader");
        var lock = new KVSRequest(
                "", "lock", new DirEntryBuilder().key(key).session("ABC").build(), new WriteRequest(""));

        standby.replay(List.of(
                register(start + 1, new RegisterRequestBuilder()),
                apply(start + 2, "create", session("abc").build()),
                command(start + 3, 2, lock, KVSRequestCodec.INSTANCE)));
        assertThat(KeyReads.get(standby.state(), key).session()).isEqualTo("ABC");

        standby.replay(List.of(apply(start + 4, "destroy", session("Abc").build())));
        assertThat(KeyReads.get(standby.state(), key).session()).isEmpty();
    }

    @Test
    void stopsAtATokenUpdateThatConsulRejectsForItsLetterCase() throws IOException {
        standby.apply(MessageType.SYSTEM_METADATA, UsedFeatures.store(ReplayRule.ID_CASE.feature()));
        standby.replay(List.of(setToken(start + 1, "abc")));

        assertThatThrownBy(() -> standby.replay(List.of(setToken(start + 2, "ABC"))))
                .hasMessageContaining("accessor ID in another letter case");
    }

    private static LogEntry setToken(long index, String accessor) {
        ACLToken token =
                new ACLTokenBuilder().accessorId(accessor).secretId("secret").build();
        return command(index, 17, ACLTokenBatchSetRequest.of(token), ACLTokenBatchSetRequestCodec.INSTANCE);
    }

    @Test
    void comparesOnlyAtTheSameIndex() {
        assertThatThrownBy(() -> standby.difference(1)).hasMessageContaining("with the state at index " + start);
    }

    @ParameterizedTest
    @CsvSource({
        "1680, '', ConfigEntry",
        "9680, '', ConfigEntry",
        "2b80, '', UpdateVirtualIP",
        "e480, '', a command of type 100",
        "0280, 0801, a chunk of a large command",
        "a900, 0801, a chunk of a large command",
        "0281a24f70a36e6577, '', KVS with an unknown operation",
        "0282a24f70a3736574a34e657701, '', 'KVS with the unknown field \"New\"'",
        "0281a24f70, '', KVS with an encoding that Praetor cannot read",
        "0d81a24f70a3736574, '', ConnectCA with a change of the CA",
        "'', '', a Raft entry of type 0"
    })
    void namesWhatItCannotTranslate(String data, String extensions, String name) {
        assertThatThrownBy(() -> LogTranslator.translate(raw(data, extensions), ProxySettingsValidator.NONE))
                .isInstanceOfSatisfying(
                        UntranslatedException.class,
                        failure -> assertThat(failure.command()).isEqualTo(name));
    }

    @Test
    void doesNotTranslateATokenThatTheCheckOfACopyWouldRefuse() {
        ACLToken token = new ACLTokenBuilder()
                .templatedPolicies(List.of(new ACLTemplatedPolicy("", "builtin/new", null, null)))
                .build();
        var request = ACLTokenBatchSetRequest.of(token);

        assertThatThrownBy(() -> LogTranslator.translate(
                        command(9, 17, request, ACLTokenBatchSetRequestCodec.INSTANCE), ProxySettingsValidator.NONE))
                .hasMessageContaining("ACLTokenSet with an object that Praetor cannot use");
    }

    @Test
    void acceptsAnEmptyUnknownFieldAndTheFlagOnAKnownCommand() throws IOException {
        assertThat(LogTranslator.translate(raw("8282a24f70a3736574a34e657700", ""), ProxySettingsValidator.NONE)
                        .key()
                        .op())
                .isEqualTo("set");
    }
}
