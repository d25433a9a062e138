package dev.praetor.server.journal;

import static dev.praetor.server.journal.JournalFixture.SMALL_SEGMENTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLAuthMethodBatchSetRequest;
import dev.praetor.model.acl.ACLAuthMethodBuilder;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequest;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.model.history.EraseRequest;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.settings.Removal;
import dev.praetor.model.settings.SettingsUpdate;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.GetNodeServices;
import dev.praetor.state.history.HistoryStateModule;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.kv.ListKeyNames;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.settings.SettingsStateModule;
import dev.praetor.state.settings.SettingsTable;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/** Retention, erasure, and what a journal does about crashes, damage and full disks. */
class JournalTest {

    private static final StateSnapshot EMPTY = StateModules.SCHEMA.emptyState();

    @TempDir
    private Path directory;

    private static void assertGone(long oldest, Runnable read) {
        assertThatThrownBy(read::run).isInstanceOfSatisfying(HistoryException.class, gone -> {
            assertThat(gone.status()).isEqualTo(410);
            assertThat(gone.oldest()).isEqualTo(oldest);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dropsTheOldestRecordsOfTheSectionThatIsTooLarge(boolean onDisk) {
        HistorySettings settings = new HistorySettings(true, Duration.ofDays(1), 64 << 10, List.of());
        try (JournalFixture fixture = new JournalFixture(settings, onDisk ? directory : null)) {
            fixture.apply(
                    MessageType.REGISTER,
                    new RegisterRequestBuilder().node("n1").address("10.0.0.1").build());
            for (int write = 0; write < 1_000; write++) {
                fixture.put("k", "v" + (write + 2));
            }
            fixture.maintain();
            List<HistoryRecord> records = fixture.records();
            assertThat(records.getFirst().kind()).isEqualTo(HistoryKind.NODE);
            assertThat(records.stream().skip(1).mapToLong(HistoryRecord::size).sum())
                    .isBetween(56L << 10, 64L << 10);
            long oldest = records.get(1).index() - 1;
            assertThat(fixture.valueAt(oldest, "k")).isEqualTo("v" + oldest);
            assertGone(oldest, () -> fixture.valueAt(oldest - 1, "k"));
            assertGone(oldest, () -> fixture.valueAt("1h", "k"));
            assertThat(fixture.at(0, new GetNodeServices("n1"))).isNull();
        }
    }

    @Test
    void removesExpiredRecordsFromTheDisk() throws RocksDBException {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            fixture.put("k", "old-value");
            long deleted = fixture.key("delete", "k", "");
            fixture.clock.advance(Duration.ofMinutes(20));
            fixture.put("k", "new-value");
            fixture.clock.advance(Duration.ofMinutes(11));
            fixture.maintain();
            assertThat(fixture.records()).hasSize(1);
            assertThat(fixture.valueAt("20m", "k")).isNull();
            assertGone(deleted, () -> fixture.valueAt(1, "k"));
        }
        assertThat(storedValues()).contains("new-value").doesNotContain("old-value");
    }

    @Test
    void erasesValuesFromTheDiskAndKeepsTheRecords() throws RocksDBException {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            long leaked = fixture.put("app/password", "leaked-value");
            fixture.put("other", "kept-value");
            fixture.journal().beforeSnapshot();
            long replaced = fixture.put("app/password", "second-value");
            fixture.apply(
                    HistoryStateModule.ERASE_HISTORY,
                    new EraseRequest("", new NameFilter(Bytes.of("app/"), true), new WriteRequest("")));
            fixture.put("app/password", "third-value");
            assertThat(fixture.records())
                    .extracting(record -> record.after() == null)
                    .containsExactly(true, false, true, false);
            assertGone(replaced, () -> fixture.valueAt(leaked, "app/password"));
            assertThat(fixture.valueAt(0, "app/password")).isNull();
            assertThat(fixture.valueAt(replaced, "app/password")).isEqualTo("second-value");
            assertThat(fixture.view().manifest().erasures).isEmpty();
        }
        assertThat(storedValues()).contains("kept-value").doesNotContain("leaked-value");
    }

    @Test
    void aPendingErasureKeepsItsKindInTheManifest() {
        Manifest manifest = new Manifest();
        manifest.erasures.add(new Manifest.Rule(NameFilter.ALL, 3));
        manifest.erasures.add(new Manifest.Rule(HistoryKind.CONFIG, NameFilter.ALL, 4));

        assertThat(Manifest.decode(manifest.encode()).erasures).isEqualTo(manifest.erasures);
    }

    @Test
    void erasesAServicesTagsFromItsChecksOnTheDisk() throws RocksDBException {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            fixture.apply(
                    MessageType.REGISTER,
                    new RegisterRequestBuilder()
                            .node("n1")
                            .address("192.0.2.1")
                            .service(new NodeServiceBuilder()
                                    .id("web")
                                    .service("web")
                                    .tags(List.of("leaked-value"))
                                    .build())
                            .check(new HealthCheckBuilder()
                                    .node("n1")
                                    .checkId("c")
                                    .serviceId("web")
                                    .notes("kept-value")
                                    .build())
                            .build());
            fixture.journal().beforeSnapshot();
            fixture.apply(
                    HistoryStateModule.ERASE_OBJECT_HISTORY,
                    new EraseRequest("", "service", new NameFilter(Bytes.of("web"), false), new WriteRequest("")));
        }
        assertThat(storedValues()).contains("kept-value").doesNotContain("leaked-value");
    }

    @Test
    void erasesAConfigEntryFromTheDiskWhateverTheCaseOfItsName() throws RocksDBException {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            fixture.put("service-defaults/web", "kept-value");
            ServiceConfigEntry entry = new ServiceConfigEntryBuilder()
                    .kind("service-defaults")
                    .name("Web")
                    .meta(Map.of("key", "leaked-value"))
                    .build();
            fixture.apply(MessageType.CONFIG_ENTRY, new ConfigEntryRequest("", "upsert", entry, new WriteRequest("")));
            assertThat(fixture.records()).hasSize(2);
            fixture.journal().beforeSnapshot();
            fixture.apply(
                    HistoryStateModule.ERASE_OBJECT_HISTORY,
                    new EraseRequest(
                            "",
                            "config",
                            new NameFilter(Bytes.of("service-defaults/wEB"), false),
                            new WriteRequest("")));
        }
        assertThat(storedValues()).contains("kept-value").doesNotContain("leaked-value");
    }

    private static void storeExclusions(JournalFixture fixture, String json) {
        StoredSettings previous =
                Objects.requireNonNullElse(SettingsTable.stored(fixture.state()), StoredSettings.NONE);
        StoredSettings next = new StoredSettings(Map.of(HistorySettings.EXCLUDE_PREFIXES, json), List.of());
        fixture.apply(SettingsStateModule.UPDATE_SETTINGS, new SettingsUpdate(next, "", previous, ""));
    }

    @Test
    void newServerKeepsNoValueThatTheClusterExcludes() throws RocksDBException {
        try (JournalFixture leader = new JournalFixture(HistorySettings.IN_MEMORY, null);
                JournalFixture joining = new JournalFixture(HistorySettings.DEFAULT, directory)) {
            leader.put("secrets/db", "earlier-value");
            storeExclusions(leader, "[\"secrets/\"]");
            leader.put("secrets/db", "later-value");
            leader.put("other", "kept-value");

            joining.replicate(leader);

            assertThat(joining.records())
                    .extracting(record -> record.name().utf8())
                    .containsExactly("other");
        }
        assertThat(storedValues()).contains("kept-value").doesNotContain("earlier-value", "later-value");
    }

    /** After a restore, the export is the snapshot's until the leader replaces it. */
    @Test
    void exportOfARestoredSnapshotDoesNotUndoTheRemovalOfTheExclusions() {
        try (JournalFixture fixture = new JournalFixture(HistorySettings.IN_MEMORY, null)) {
            StoredSettings removed =
                    StoredSettings.NONE.withValues(Map.of(), Map.of(HistorySettings.EXCLUDE_PREFIXES, Removal.REMOVED));
            String export = SettingsTable.formatExport(Map.of(HistorySettings.EXCLUDE_PREFIXES, "[\"app/\"]"));
            fixture.apply(
                    SettingsStateModule.UPDATE_SETTINGS, new SettingsUpdate(removed, export, StoredSettings.NONE, ""));
            Exclusions exclusions = new Exclusions(HistorySettings.DEFAULT.excludePrefixes());

            exclusions.follow(fixture.state());

            assertThat(exclusions.current()).isEqualTo(HistorySettings.DEFAULT.excludePrefixes());
        }
    }

    @Test
    void defaultExclusionsApplyAfterARemovalAlthoughTheServerHasItsOwnList() {
        try (JournalFixture fixture = new JournalFixture(HistorySettings.IN_MEMORY, null)) {
            StoredSettings removed =
                    StoredSettings.NONE.withValues(Map.of(), Map.of(HistorySettings.EXCLUDE_PREFIXES, Removal.REMOVED));
            fixture.apply(
                    SettingsStateModule.UPDATE_SETTINGS, new SettingsUpdate(removed, "", StoredSettings.NONE, ""));
            Exclusions exclusions = new Exclusions(List.of("app/"));

            exclusions.follow(fixture.state());

            assertThat(exclusions.current()).containsExactlyInAnyOrder("vault/", "_rexec/", "app/");
        }
    }

    @Test
    void exclusionsAddToTheDefaultsUnlessTheyOptOut() {
        assertThat(new Exclusions(List.of("app/")).current()).containsExactlyInAnyOrder("vault/", "_rexec/", "app/");
        assertThat(new Exclusions(List.of("!vault/")).current()).containsExactly("_rexec/");
    }

    @Test
    void replayOfAnOldExclusionHidesNoLaterRecord() {
        try (JournalFixture fixture = new JournalFixture(HistorySettings.DEFAULT, directory)) {
            StateSnapshot empty = fixture.state();
            storeExclusions(fixture, "[\"app/\"]");
            fixture.put("app/hidden", "1");
            storeExclusions(fixture, "[\"secrets/\", \"!vault/\"]");
            fixture.put("app/shown", "1");
            fixture.put("vault/shown", "1");

            fixture.stop();
            fixture.restart(HistorySettings.DEFAULT, empty);
            fixture.put("secrets/hidden", "1");

            assertThat(fixture.records())
                    .extracting(record -> record.name().utf8())
                    .containsExactly("app/shown", "vault/shown");
        }
    }

    @Test
    void storesNoTokenSecretAuthMethodConfigOrExcludedValue() throws RocksDBException {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            for (String description : List.of("first-description", "second-description")) {
                ACLToken token = new ACLTokenBuilder()
                        .accessorId("the-accessor")
                        .secretId("the-secret")
                        .description(description)
                        .build();
                fixture.apply(MessageType.ACL_TOKEN_SET, ACLTokenBatchSetRequest.of(token));
                ACLAuthMethod method = new ACLAuthMethodBuilder()
                        .name("the-method")
                        .type("jwt")
                        .config(Map.of("Key", "config-of-" + description))
                        .build();
                fixture.apply(MessageType.ACL_AUTH_METHOD_SET, new ACLAuthMethodBatchSetRequest(List.of(method)));
            }
            fixture.apply(MessageType.ACL_TOKEN_DELETE, new ACLTokenBatchDeleteRequest(List.of("the-accessor")));
            fixture.put("vault/core", "sealed-value");
            assertThat(fixture.records())
                    .extracting(
                            record -> record.kind().text() + " " + record.op().text())
                    .containsExactly(
                            "token create", "auth-method create", "token update", "auth-method update", "token delete");
        }
        assertThat(storedValues())
                .contains("the-accessor", "second-description", "the-method")
                .doesNotContain("the-secret", "config-of-", "sealed-value");
    }

    /**
     * Returns every value in the journal's table files, including overwritten and deleted ones, after decompression.
     */
    private String storedValues() throws RocksDBException {
        StringBuilder text = new StringBuilder();
        for (File file : Objects.requireNonNull(directory.toFile().listFiles((_, name) -> name.endsWith(".sst")))) {
            try (Options options = new Options();
                    ReadOptions read = new ReadOptions();
                    SstFileReader reader = new SstFileReader(options)) {
                reader.open(file.getPath());
                assertThat(reader.getTableProperties().getNumRangeDeletions()).isZero();
                try (SstFileReaderIterator entries = reader.newIterator(read)) {
                    for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                        text.append(new String(entries.value(), StandardCharsets.ISO_8859_1));
                    }
                }
            }
        }
        return text.toString();
    }

    @Test
    void aCrashLosesNoRecordAndRepeatsNone() {
        Random random = new Random(Seed.VALUE);
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            StateSnapshot snapshot = EMPTY;
            for (int round = 0; round < 6; round++) {
                for (int write = 0; write < 150; write++) {
                    new RandomWrites(random).applyOne(fixture);
                    if (random.nextInt(60) == 0) {
                        snapshot = fixture.state();
                        fixture.journal().beforeSnapshot();
                    } else if (random.nextInt(60) == 0) {
                        // RocksDB also flushes on its own.
                        fixture.journal().store().sync();
                    }
                }
                List<HistoryRecord> expected = fixture.records();
                fixture.crash();
                fixture.restart(SMALL_SEGMENTS, snapshot);
                assertThat(fixture.records()).as("round %d", round).isEqualTo(expected);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CURRENT,flip",
        "MANIFEST,flip",
        ".sst,flip",
        "CURRENT,delete",
        ".sst,delete",
        "MANIFEST,truncate",
        ".sst,truncate"
    })
    void aDamagedJournalStartsAgainAfterTheSnapshot(String damagedFile, String damage) throws IOException {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            for (int write = 0; write < 200; write++) {
                fixture.put("k", "v" + write);
            }
            StateSnapshot snapshot = fixture.state();
            fixture.stop();
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.filter(
                                each -> each.getFileName().toString().contains(damagedFile))
                        .toList()) {
                    byte[] content = Files.readAllBytes(file);
                    switch (damage) {
                        case "delete" -> Files.delete(file);
                        case "truncate" -> Files.write(file, Arrays.copyOf(content, content.length / 2));
                        default -> {
                            content[10] ^= 0x55;
                            Files.write(file, content);
                        }
                    }
                }
            }
            fixture.restart(SMALL_SEGMENTS, snapshot);
            fixture.maintain();
            fixture.put("k", "new");
            assertGone(200, () -> fixture.valueAt(199, "k"));
            assertThat(fixture.valueAt(200, "k")).isEqualTo("v199");
            assertThat(fixture.journal().store()).isInstanceOf(RocksStore.class);
        }
    }

    @Test
    void aFailedDiskKeepsTheNewestRecordsUntilThereIsRoomAgain() {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            fixture.put("k", "1");
            fixture.put("k", "2");
            fixture.freeBytes = 0;
            fixture.journal().failed(fixture.journal().store(), new StoreException("No space left on device", null));
            assertThat(directory).isEmptyDirectory();
            fixture.put("k", "3");
            assertThat(fixture.valueAt(1, "k")).isEqualTo("1");

            fixture.freeBytes = Long.MAX_VALUE;
            fixture.maintain();
            fixture.stop();
            fixture.restart(SMALL_SEGMENTS, fixture.state());
            assertThat(fixture.records()).extracting(HistoryRecord::index).containsExactly(1L, 2L, 3L);
        }
    }

    @Test
    void aFailedWriteCostsOnlyHistory() {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            fixture.put("k", "1");
            fixture.crash();
            fixture.put("k", "2");
            fixture.put("k", "3");
            assertGone(2, () -> fixture.valueAt(1, "k"));
            assertThat(fixture.valueAt(2, "k")).isEqualTo("2");
        }
    }

    @Test
    void discardsTheJournalOfAnotherRaftLog() {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            fixture.put("old", "1");
            fixture.put("old", "2");
            fixture.stop();
            fixture.log.clear();
            fixture.restart(SMALL_SEGMENTS, EMPTY);
            fixture.put("new", "1");
            fixture.put("new", "2");
            assertThat(fixture.records())
                    .extracting(record -> record.name().utf8())
                    .containsExactly("new", "new");
        }
    }

    @Test
    void aKeyHasNoPastFromWhileItWasExcluded() {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            fixture.put("app", "1");
            fixture.put("vault/a", "1");
            fixture.put("vault/a", "2");
            assertGone(3, () -> fixture.valueAt(2, "vault/a"));
            assertThat(fixture.at(2, new ListKeyNames(Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY)))
                    .containsExactly(Bytes.of("app"));

            fixture.stop();
            fixture.restart(
                    new HistorySettings(true, Duration.ofDays(1), 1 << 20, List.of("!vault/")), fixture.state());
            fixture.put("vault/a", "3");
            assertGone(3, () -> fixture.valueAt(2, "vault/a"));
            assertThat(fixture.valueAt(3, "vault/a")).isEqualTo("2");
        }
    }

    @Test
    void disablingHistoryDeletesIt() {
        try (JournalFixture fixture = new JournalFixture(SMALL_SEGMENTS, directory)) {
            fixture.put("k", "1");
            fixture.stop();
            fixture.restart(new HistorySettings(false, Duration.ofDays(1), 1 << 20, List.of()), fixture.state());
            fixture.put("k", "2");
            assertThat(directory).isEmptyDirectory();
            assertThat(fixture.records()).isEmpty();
            assertThat(fixture.valueAt("0s", "k")).isEqualTo("2");
            assertGone(2, () -> fixture.valueAt(1, "k"));
            assertGone(2, () -> fixture.valueAt("1s", "k"));
        }
    }

    @Test
    void findsManyObjectsInOneCommand() {
        try (JournalFixture fixture =
                new JournalFixture(new HistorySettings(true, Duration.ofDays(1), 64 << 20, List.of()), directory)) {
            List<TxnOp> writes = IntStream.range(0, 20_000)
                    .mapToObj(key -> new TxnOp(
                            new TxnKVOp(
                                    "set",
                                    new DirEntryBuilder()
                                            .key(Bytes.of("k/" + key))
                                            .build()),
                            null,
                            null,
                            null,
                            null))
                    .toList();
            fixture.apply(MessageType.TXN, new TxnRequest("", writes, new WriteRequest("")));
            fixture.key("delete-tree", "k/1", "");
            assertThat(fixture.at(1, new ListEntries(Bytes.of("k/"), Bytes.of("k/"))))
                    .hasSize(20_000);
            Diff diff = new Diff(
                    fixture.view(),
                    Selection.of(new NameFilter(Bytes.of("k/"), true), HistoryKind.KEY),
                    0,
                    2,
                    _ -> true);
            assertThat(diff.page(null, 10_000).records()).hasSize(20_000 - 11_111);
        }
    }
}
