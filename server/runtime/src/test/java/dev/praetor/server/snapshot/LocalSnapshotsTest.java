package dev.praetor.server.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.local.LocalConsensus;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CALeafRequestCodec;
import dev.praetor.model.connect.CARequest;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.snapshot.SkippedData;
import dev.praetor.model.snapshot.SnapshotMetaBuilder;
import dev.praetor.model.snapshot.SnapshotRequest;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.server.ca.CaClient;
import dev.praetor.server.ca.vault.CredentialPolicy;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.server.route.Placement;
import dev.praetor.server.stored.StoredObjects;
import dev.praetor.server.wan.DatacenterRoutes;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.connect.CaStateModule;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.snapshot.StateStreamWriter;
import dev.praetor.state.snapshot.archive.ArchiveWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saving and restoring a server's own state (wire-rpc.md section 8, ARCHITECTURE.md section 3). */
class LocalSnapshotsTest {

    private static final SnapshotRequest SAVE = new SnapshotRequest("", "", false, SnapshotRequest.SAVE);
    private static final SnapshotRequest RESTORE = new SnapshotRequest("dc1", "", false, SnapshotRequest.RESTORE);

    @TempDir
    private Path directory;

    private final SleepingTimers timers = new SleepingTimers("timers");
    private final AtomicInteger replaced = new AtomicInteger();
    private Clock clock = Clock.SYSTEM;
    private Consensus consensus;
    private SnapshotService snapshots;

    @BeforeEach
    void start() {
        start("a");
    }

    private void start(String server) {
        CommitListener listener = new CommitListener() {
            @Override
            public void committed(StateSnapshot snapshot, ChangeSet changes) {}

            @Override
            public void replaced(StateSnapshot snapshot) {
                replaced.incrementAndGet();
            }
        };
        consensus = LocalConsensus.singleNode(
                new Member(server, "127.0.0.1:8300", true), new StateMachine(10), listener, Clock.SYSTEM, timers);
        snapshots = service(Long.MAX_VALUE, 0);
    }

    private SnapshotService service(long maxStateBytes, long minFreeBytes) {
        LeaderHold hold =
                new LeaderHold(Duration.ofSeconds(7), timers, Runnable::run, new Random(1), false, () -> true);
        consensus.onLeadership(
                now -> hold.leadership(now.leading(), !now.leaderId().isEmpty()));
        LocalSnapshots local = new LocalSnapshots(
                consensus,
                index -> new QueryMeta(index, Duration.ZERO, true, "", false, 0, false),
                clock,
                task -> Thread.ofPlatform().daemon().start(task),
                Runnable::run,
                new SnapshotSettings(directory.resolve("restore"), maxStateBytes, minFreeBytes, 2),
                new CredentialPolicy(ConnectSettings.DEFAULT, Map.of()),
                state -> new StoredObjects(
                                new StoredObjects.Host(ConnectSettings.DEFAULT, true), ProxySettingsValidator.NONE)
                        .check(state)
                        .summary());
        return new RoutedSnapshots(
                new Placement("dc1", hold),
                local,
                local,
                name -> DatacenterRoutes.none("dc1").snapshots(name, Runnable::run));
    }

    @AfterEach
    void stop() {
        consensus.close();
        timers.close();
    }

    @Test
    void restoresSavedState() throws Exception {
        put("a", "1");
        put("b", "2");
        SavedSnapshot saved = await(snapshots.save(SAVE));
        long index = consensus.snapshot().index();
        assertThat(saved.meta().index()).isEqualTo(index);
        put("a", "changed");
        put("later", "3");
        byte[] archive = bytes(saved);
        restore(archive);
        assertThat(keys()).isEqualTo("a=1 b=2 ");
        assertThat(consensus.snapshot().index()).isGreaterThan(index + 2);
        assertThat(consensus.snapshot().staging()).isNull();
        assertThat(replaced).hasValue(1);
        assertThat(temporaryFiles()).isZero();
        put("c", "3");
        assertThat(keys()).isEqualTo("a=1 b=2 c=3 ");
    }

    /** Each new cluster is restored from a snapshot of the one before it. */
    @Test
    void rebuildsSkipIndexesButStayWithin32Bits() throws Exception {
        put("a", "kept");
        for (int round = 0; round < 30; round++) {
            long before = consensus.snapshot().index();
            assertThat(rebuild("server " + round)).isBetween(before + 10_000_000, before + 17_000_000);
        }
        assertThat(consensus.snapshot().index()).isLessThan(500_000_000);
        assertThat(keys()).isEqualTo("a=kept ");
    }

    private long rebuild(String server) throws Exception {
        byte[] archive = bytes(await(snapshots.save(SAVE)));
        consensus.close();
        start(server);
        restore(archive);
        return consensus.snapshot().index();
    }

    @Test
    void restoredCredentialFileIsUnusableUntilTheServerAllowsIt() throws Exception {
        storeCa(
                "vault",
                Map.of("KeyFile", Files.createFile(directory.resolve("key")).toString()));
        byte[] archive = bytes(await(snapshots.save(SAVE)));
        CredentialPolicy strict = new CredentialPolicy(ConnectSettings.DEFAULT, Map.of());
        strict.checkBeforeUse(restoreCa(archive));

        storeCa("consul", Map.of());
        restoreCa(archive);
        // The first restore must not make the second one trusted.
        CAConfiguration restored = restoreCa(archive);
        assertThatThrownBy(() -> strict.checkBeforeUse(restored)).hasMessageContaining("connect.ca_credential_dirs");
        new CredentialPolicy(CaClient.settings(Map.of(), directory.toString()).connect(), Map.of())
                .checkBeforeUse(restored);
    }

    @Test
    void restoreSucceedsAndNamesAnObjectThatDoesNotWork() throws Exception {
        assertThat(await(snapshots.restore(RESTORE, new ByteArrayInputStream(bytes(await(snapshots.save(SAVE))))))
                        .warning())
                .isEmpty();
        storeCa("vault", Map.of("KeyFile", "/etc/key.pem"));
        byte[] archive = bytes(await(snapshots.save(SAVE)));
        storeCa("consul", Map.of());

        assertThat(await(snapshots.restore(RESTORE, new ByteArrayInputStream(archive)))
                        .warning())
                .contains("the CA configuration", "/etc/key.pem", "connect.ca_credential_dirs");
    }

    /** The mesh's first command after a restore loads the snapshot's CA. */
    private CAConfiguration restoreCa(byte[] archive) throws Exception {
        restore(archive);
        await(consensus.apply(
                new Command(CaStateModule.CONNECT_CA_LEAF, CALeafRequestCodec.ZERO),
                consensus.leadership().term()));
        return Objects.requireNonNull(CaTables.config(consensus.snapshot()));
    }

    private void storeCa(String provider, Map<String, Object> settings) throws Exception {
        CARequest request = new CARequest(
                CARequest.SET_ROOTS_AND_CONFIG,
                "",
                CaTables.version(consensus.snapshot()),
                null,
                CaClient.configuration(provider, settings, false).config(),
                null,
                new WriteRequest(""));
        await(consensus.apply(
                new Command(CaStateModule.CONNECT_CA, request),
                consensus.leadership().term()));
    }

    @Test
    void rejectedRestoreChangesNothing() throws Exception {
        put("kept", "1");
        byte[] good = bytes(await(snapshots.save(SAVE)));
        put("kept", "2");
        assertRejected(Arrays.copyOf(good, good.length - 20), "unexpected EOF");
        assertRejected(new byte[0], "failed to decompress snapshot: Input is not in the .gz format.");
        assertRejected(
                "no archive".getBytes(StandardCharsets.UTF_8),
                "failed to decompress snapshot: Input is not in the .gz format.");
        InputStream broken = new InputStream() {
            private final InputStream sent = new ByteArrayInputStream(good, 0, good.length / 2);

            @Override
            public int read() throws IOException {
                return unlessGone(sent.read());
            }

            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                return unlessGone(sent.read(into, from, length));
            }

            private int unlessGone(int result) throws IOException {
                if (result < 0) {
                    throw new IOException("the client is gone");
                }
                return result;
            }
        };
        assertThatThrownBy(() -> await(snapshots.restore(RESTORE, broken)))
                .isInstanceOf(RpcException.class)
                .hasMessage("the client is gone");
        assertThat(keys()).isEqualTo("kept=2 ");
        assertThat(replaced).hasValue(0);
        assertThat(temporaryFiles()).isZero();
    }

    @Test
    void skipsUnknownRecordsOnlyOnRequest() throws Exception {
        put("kept", "1");
        ByteArrayOutputStream state = new ByteArrayOutputStream();
        StateStreamWriter.write(consensus.snapshot(), state);
        state.write(new byte[] {50, (byte) 0x80, 50, (byte) 0x80});
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        ArchiveWriter.write(
                new SnapshotMetaBuilder().version(1).size(state.size()).build(),
                state::writeTo,
                Instant.EPOCH,
                archive);
        put("kept", "2");

        assertRejected(archive.toByteArray(), "record type 50 (2). To drop it, restore with -skip-unknown");
        assertThat(keys()).isEqualTo("kept=2 ");
        SnapshotService.Restored restored = await(
                snapshots.restore(RESTORE.skippingUnknown(true), new ByteArrayInputStream(archive.toByteArray())));
        assertThat(restored.skipped()).containsExactly(new SkippedData("record type 50", 2));
        assertThat(keys()).isEqualTo("kept=1 ");
    }

    private void assertRejected(byte[] archive, String message) {
        assertThatThrownBy(() -> restore(archive))
                .isInstanceOf(RpcException.class)
                .message()
                .endsWith(message);
    }

    @Test
    void rejectsSnapshotThatExceedsMemoryOrDisk() throws Exception {
        put("kept", "1");
        byte[] archive = bytes(await(snapshots.save(SAVE)));
        put("kept", "2");
        snapshots = service(10, 0);
        assertRejected(archive, "exceeds this server's memory limit (10 bytes)");
        snapshots = service(Long.MAX_VALUE, Long.MAX_VALUE);
        assertThatThrownBy(() -> restore(archive))
                .message()
                .startsWith("not enough disk space to receive the snapshot: ");
        assertThat(keys()).isEqualTo("kept=2 ");
        assertThat(temporaryFiles()).isZero();
    }

    @Test
    void rejectsUnknownDatacenterAndStaleRestore() {
        SnapshotRequest unknownDatacenter = new SnapshotRequest("mars", "", false, SnapshotRequest.SAVE);
        InputStream empty = InputStream.nullInputStream();
        assertThatThrownBy(() -> await(snapshots.save(unknownDatacenter))).hasMessage("No path to datacenter");
        assertThatThrownBy(() -> await(snapshots.restore(unknownDatacenter, empty)))
                .hasMessage("No path to datacenter");
        SnapshotRequest stale = new SnapshotRequest("", "", true, SnapshotRequest.RESTORE);
        assertThatThrownBy(() -> await(snapshots.restore(stale, empty))).hasMessage("stale not allowed for restore");
    }

    @Test
    void restoresLargeStateInManySteps() throws Exception {
        Random random = new Random(1);
        for (int number = 0; number < 60; number++) {
            byte[] value = new byte[40_000];
            random.nextBytes(value);
            put("key" + number, Bytes.wrap(value));
        }
        String before = keys();
        byte[] archive = bytes(await(snapshots.save(SAVE)));
        put("later", "1");
        restore(archive);
        assertThat(keys()).isEqualTo(before);
    }

    @Test
    void leftoversOfAnEarlierProcessAreDeleted() throws IOException {
        Files.createDirectories(directory.resolve("restore"));
        Files.writeString(directory.resolve("restore").resolve("restore1.snap"), "x");
        Path backup = Files.writeString(directory.resolve("restore").resolve("backup.snap"), "x");
        service(1, 1);
        assertThat(temporaryFiles()).isOne();
        assertThat(backup).exists();
    }

    private void restore(byte[] archive) throws Exception {
        await(snapshots.restore(RESTORE, new ByteArrayInputStream(archive)));
    }

    private long temporaryFiles() throws IOException {
        if (!Files.isDirectory(directory.resolve("restore"))) {
            return 0;
        }
        try (Stream<Path> files = Files.list(directory.resolve("restore"))) {
            return files.count();
        }
    }

    private static byte[] bytes(SavedSnapshot saved) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        saved.archive().writeTo(out);
        return out.toByteArray();
    }

    private void put(String key, String value) throws Exception {
        put(key, Bytes.of(value));
    }

    private void put(String key, Bytes value) throws Exception {
        await(consensus.apply(
                new Command(
                        MessageType.KVS,
                        new KVSRequest(
                                "dc1",
                                "set",
                                new DirEntryBuilder()
                                        .key(Bytes.of(key))
                                        .value(value)
                                        .build(),
                                new WriteRequest(""))),
                Consensus.ANY_TERM));
    }

    private String keys() {
        StringBuilder keys = new StringBuilder();
        new ListEntries(Bytes.EMPTY, Bytes.EMPTY)
                .run(consensus.snapshot())
                .value()
                .forEach(entry -> keys.append(entry.key())
                        .append('=')
                        .append(entry.value())
                        .append(' '));
        return keys.toString();
    }

    private static <T> T await(Reply<T> reply) throws InterruptedException, TimeoutException {
        CompletableFuture<T> future = new CompletableFuture<>();
        reply.whenDone(outcome -> {
            switch (outcome) {
                case Outcome.Success<T> success -> future.complete(success.value());
                case Outcome.Failure<T> failure -> future.completeExceptionally(failure.cause());
            }
        });
        try {
            return future.get(60, TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
        }
    }
}
