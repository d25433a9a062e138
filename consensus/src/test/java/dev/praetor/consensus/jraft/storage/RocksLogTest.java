package dev.praetor.consensus.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import dev.praetor.consensus.FatalErrorHandler;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
