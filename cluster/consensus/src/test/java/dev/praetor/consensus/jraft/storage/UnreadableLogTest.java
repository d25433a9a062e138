package dev.praetor.consensus.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import dev.praetor.build.FileFault;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which unreadable parts of a log are damage. These logs have no mark, so they must reveal a loss by themselves. */
class UnreadableLogTest {
    /** Each entry fills a block of a table. */
    private static final int SIZE = 4200;

    @TempDir
    Path directory;

    private final List<String> errors = new ArrayList<>();
    private Path path;
    private RocksLog log;

    private record Memory(long appliedIndex, long snapshotIndex) implements RocksLog.Healer {
        @Override
        public void hurry() {}
    }

    @BeforeEach
    void create() {
        path = directory.resolve("log");
        open(0);
    }

    @AfterEach
    void close() {
        log.shutdown();
        assertThat(errors).isEmpty();
    }

    private LogContents read(long snapshot) {
        return LogContents.read(path, new Position(snapshot, 1));
    }

    private void open(long snapshot) {
        FatalErrorHandler fatal = (message, _) -> errors.add(message);
        log = new RocksLog(path, new MarkFile(directory, fatal), fatal);
        log.open(read(snapshot));
    }

    private static byte[] value(long index, int size) {
        byte[] value = new byte[size];
        new SplittableRandom(index).nextBytes(value);
        return value;
    }

    private void append(long term, byte[] value) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(log.getLastLogIndex() + 1, term));
        entry.setData(ByteBuffer.wrap(value));
        entry.setChecksum(entry.checksum());
        assertThat(log.appendEntry(entry)).as("%s", errors).isTrue();
    }

    private void appendUpTo(long last) {
        while (log.getLastLogIndex() < last) {
            append(1, value(log.getLastLogIndex() + 1, SIZE));
        }
    }

    /** A restart moves the entries from the write-ahead log to a table. */
    private void tableUpTo(long last) {
        appendUpTo(last);
        log.shutdown();
        open(0);
    }

    private Path oldest(String suffix) throws IOException {
        return LogDirectory.files(path, suffix).getFirst();
    }

    private static void corrupt(Path file, long index) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        String start = new String(value(index, 16), StandardCharsets.ISO_8859_1);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(start)] ^= 1;
        Files.write(file, bytes);
    }

    private void assertDamaged(long snapshot) {
        assertThatThrownBy(() -> read(snapshot)).isInstanceOf(DamageException.class);
    }

    /** Also checks that the files are intact afterward, as an earlier release needs them. */
    private void assertStartsWith(long first, long last) {
        open(first - 1);
        log.shutdown();
        open(0);
        assertThat(log.getFirstLogIndex()).isEqualTo(first);
        assertThat(log.getLastLogIndex()).isEqualTo(last);
        for (long index = first; index <= last; index++) {
            assertThat(log.getEntry(index).getData()).isEqualTo(ByteBuffer.wrap(value(index, SIZE)));
        }
        assertThat(directory.toFile().list()).containsExactly("log");
    }

    @ParameterizedTest
    @ValueSource(strings = {".log", ".sst"})
    void aCorruptEntryIsDamageOnlyAfterTheSnapshot(String suffix) throws IOException {
        tableUpTo(suffix.equals(".sst") ? 5 : 0);
        appendUpTo(6);
        log.shutdown();
        corrupt(oldest(suffix), 3);

        assertDamaged(2);
        assertThat(read(6).terms()).isEmpty();
        assertStartsWith(4, 6);
    }

    @ParameterizedTest
    @EnumSource(names = {"ZERO", "TRUNCATE", "DELETE"})
    void aLostTableIsDamageOnlyAfterTheSnapshot(FileFault fault) throws IOException {
        tableUpTo(3);
        tableUpTo(6);
        log.shutdown();
        fault.inject(oldest(".sst"), new byte[0], new SplittableRandom(1));

        assertDamaged(2);
        assertStartsWith(4, 6);
    }

    @Test
    void truncatedEntriesDoNotReturnAfterAHole() throws IOException {
        appendUpTo(6);
        log.truncateSuffix(4);
        log.shutdown();
        corrupt(oldest(".log"), 1);

        assertStartsWith(3, 4);
    }

    @Test
    void aCorruptTruncationIsDamage() throws IOException {
        appendUpTo(6);
        log.truncateSuffix(3);
        int end = Math.toIntExact(Files.size(oldest(".log")));
        append(2, value(4, SIZE));
        log.shutdown();
        byte[] bytes = Files.readAllBytes(oldest(".log"));
        bytes[end - 1] ^= 1;
        Files.write(oldest(".log"), bytes);

        assertDamaged(2);
    }

    @Test
    void anOldManifestIsDamageEvenIfItsTablesAreObsolete() throws IOException {
        tableUpTo(3);
        byte[] manifest = Files.readAllBytes(FileFault.kinds(path).get("MANIFEST-N"));
        tableUpTo(6);
        log.shutdown();
        Files.delete(oldest(".sst"));
        Files.write(FileFault.kinds(path).get("MANIFEST-N"), manifest);

        assertDamaged(3);
    }

    /** The value is this log's own future, so its records have the right format and sequence numbers. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTornAppendIsDroppedWhateverItsValueHolds(boolean zeroFilled) throws IOException {
        for (int count = 0; count < 20; count++) {
            append(1, new byte[10]);
        }
        byte[] records = Files.readAllBytes(oldest(".log"));
        log.shutdown();
        FileUtils.deleteDirectory(path.toFile());
        open(0);
        appendUpTo(2);
        append(1, records);
        log.shutdown();
        byte[] whole = Files.readAllBytes(oldest(".log"));
        byte[] torn = Arrays.copyOf(whole, whole.length - 100);
        Files.write(oldest(".log"), zeroFilled ? Arrays.copyOf(torn, whole.length) : torn);

        assertStartsWith(1, 2);
    }

    /** Like a file with a bad sector, a directory can be opened but not read. */
    @ParameterizedTest
    @ValueSource(strings = {"CURRENT", "MANIFEST-N", "N.sst", "N.log"})
    void aReadErrorIsDamage(String kind) throws IOException {
        tableUpTo(3);
        log.shutdown();
        Path file = FileFault.kinds(path).get(kind);
        Files.delete(file);
        Files.createDirectories(file.resolve("content"));

        assertDamaged(1);
    }

    /** A link to itself fails like missing permissions or descriptors, even for root. */
    @ParameterizedTest
    @ValueSource(strings = {"CURRENT", "MANIFEST-N", "N.sst", "N.log"})
    void aFileThatCannotBeOpenedIsNotDamage(String kind) throws IOException {
        tableUpTo(3);
        log.shutdown();
        Path file = FileFault.kinds(path).get(kind);
        Files.delete(file);
        Files.createSymbolicLink(file, file);

        assertThatThrownBy(() -> read(3))
                .isExactlyInstanceOf(ConsensusStartException.class)
                .hasMessageContaining("the permissions");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCrashDuringAReplacementLosesNothing(boolean betweenTheRenames) throws Exception {
        appendUpTo(6);
        log.shutdown();
        corrupt(oldest(".log"), 1);
        try (RocksSettings settings = new RocksSettings()) {
            LogDirectory.writeCopy(path, settings, copy -> StoredEntries.readAfter(path, 3, copy));
        }
        if (betweenTheRenames) {
            Files.move(path, directory.resolve("log.old"));
        }

        LogDirectory.prepare(path);
        assertStartsWith(4, 6);
    }

    @Test
    void onlyAnAppliedEntryBecomesAStub() throws IOException {
        tableUpTo(6);
        log.healWith(new Memory(3, 0));
        corrupt(oldest(".sst"), 3);
        corrupt(oldest(".sst"), 4);

        assertThat(log.getEntryOrStub(3).getId()).isEqualTo(new LogId(3, 1));
        assertThat(log.getEntry(3)).isNull();
        assertThat(errors).isEmpty();
        assertThat(log.getEntryOrStub(4)).isNull();
        assertThat(errors.removeFirst()).contains("checksum mismatch");
    }

    @Test
    void appendsContinueAfterACompactionMeetsDamage() throws IOException {
        tableUpTo(5);
        // RocksDB compacts four tables, and reads them only if they overlap.
        for (int last = 6; last <= 7; last++) {
            log.truncatePrefix(2);
            tableUpTo(last);
        }
        log.truncatePrefix(2);
        log.healWith(new Memory(7, 2));
        corrupt(oldest(".sst"), 4);

        await().pollInSameThread().pollInterval(Duration.ofMillis(10)).until(() -> {
            append(1, new byte[1 << 20]);
            return log.unreadableIndex() > 0;
        });

        assertThat(log.unreadableIndex()).isEqualTo(4);
        long last = log.getLastLogIndex();
        log.shutdown();
        assertDamaged(3);
        assertThat(read(4).last().index()).isEqualTo(last);
    }
}
