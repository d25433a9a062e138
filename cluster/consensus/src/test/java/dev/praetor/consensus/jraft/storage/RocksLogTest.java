package dev.praetor.consensus.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import dev.praetor.build.Seed;
import dev.praetor.consensus.FatalErrorHandler;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.TableProperties;

class RocksLogTest {

    @TempDir
    Path directory;

    private RocksLog log;

    @BeforeEach
    void start() {
        log = open(directory.resolve("live"));
    }

    @AfterEach
    void stop() {
        log.shutdown();
    }

    private static RocksLog open(Path path) {
        FatalErrorHandler fatal = (message, cause) -> {
            throw new AssertionError(message, cause);
        };
        RocksLog opened = new RocksLog(path, new MarkFile(path, fatal), fatal);
        opened.open(LogContents.read(path, Position.NONE));
        return opened;
    }

    private static LogEntry entry(long index, long term, int size) {
        byte[] data = new byte[size];
        Arrays.fill(data, (byte) 'x');
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(index, term));
        entry.setData(ByteBuffer.wrap(data));
        entry.setChecksum(entry.checksum());
        return entry;
    }

    private long rangeDeletions() throws Exception {
        try (RocksSettings settings = new RocksSettings();
                RocksDB db = RocksDB.open(
                        settings.options(), directory.resolve("live").toString())) {
            return db.getPropertiesOfAllTables().values().stream()
                    .mapToLong(TableProperties::getNumRangeDeletions)
                    .sum();
        }
    }

    @Test
    void truncatedEntriesNeverReturnAndLeaveNoRangeDeletion() throws Exception {
        Random random = new Random(Seed.VALUE);
        TreeMap<Long, Long> terms = new TreeMap<>();
        long next = 1;
        for (long term = 1; term <= 60; term++) {
            List<LogEntry> added = new ArrayList<>();
            for (int left = 1 + random.nextInt(200); left > 0; left--) {
                terms.put(next, term);
                added.add(entry(next++, term, 1 + random.nextInt(20_000)));
            }
            log.appendEntries(added);
            long index = random.nextLong(terms.firstKey(), next);
            switch (random.nextInt(8)) {
                case 0, 1 -> {
                    log.truncatePrefix(index);
                    terms.headMap(index).clear();
                }
                case 2, 3 -> {
                    log.truncateSuffix(index);
                    terms.tailMap(index, false).clear();
                    next = index + 1;
                }
                case 4 -> {
                    next += random.nextInt(50);
                    log.truncatePrefix(next);
                    terms.clear();
                }
                case 5 -> {
                    next = index;
                    log.reset(next);
                    terms.clear();
                }
                default -> {}
            }
            log.shutdown();
            TreeMap<Long, Long> stored = new TreeMap<>();
            StoredEntries.readAll(
                    directory.resolve("live"),
                    (at, value) -> stored.put(
                            at, StoredEntries.decode(at, value).getId().getTerm()));
            assertThat(stored).isEqualTo(terms);
            assertThat(WriteAheadLog.read(directory.resolve("live"), 0)
                            .entries()
                            .keySet())
                    .allMatch(terms::containsKey);
            assertThat(rangeDeletions()).isZero();
            start();
        }
    }

    @Test
    void openingCompactsStoredRangeDeletionsAway() throws Exception {
        for (long index = 1; index <= 5; index++) {
            log.appendEntry(entry(index, 1, 10));
        }
        log.shutdown();
        try (RocksSettings settings = new RocksSettings();
                RocksDB db = RocksDB.open(
                        settings.options(), directory.resolve("live").toString())) {
            db.deleteRange(StoredEntries.key(0), StoredEntries.key(3));
            db.deleteRange(StoredEntries.key(5), StoredEntries.key(Long.MAX_VALUE));
        }
        assertThat(rangeDeletions()).isEqualTo(2);

        start();
        log.shutdown();

        assertThat(rangeDeletions()).isZero();
        start();
        assertThat(log.getFirstLogIndex()).isEqualTo(3);
        assertThat(log.getLastLogIndex()).isEqualTo(4);
    }

    @Test
    void forgetsTheNewestEntryWhenItIsRemoved() {
        for (long index = 1; index <= 3; index++) {
            log.appendEntry(entry(index, 1, 10));
        }
        log.truncateSuffix(2);
        assertThat(log.getEntry(3)).isNull();
        log.appendEntry(entry(3, 2, 10));
        assertThat(log.getEntry(3).getId().getTerm()).isEqualTo(2);
        log.truncatePrefix(4);
        assertThat(log.getEntry(3)).isNull();
        log.appendEntry(entry(4, 2, 10));
        log.reset(10);
        assertThat(log.getEntry(4)).isNull();
        log.appendEntry(entry(10, 2, 10));
        log.clear();
        assertThat(log.getEntry(10)).isNull();
    }
}
