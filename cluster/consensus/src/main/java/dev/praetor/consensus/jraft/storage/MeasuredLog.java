package dev.praetor.consensus.jraft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import dev.praetor.consensus.RaftObserver;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Wraps a log to record write metrics and detect stalls. As thread-safe as the wrapped log. */
public final class MeasuredLog implements LogStorage {

    private final RocksLog log;
    private final BooleanSupplier leading;
    private final RaftObserver observer;
    private final DiskWatch disk;

    /**
     * @param leading called on each append to check whether this member is the leader
     */
    public MeasuredLog(RocksLog log, BooleanSupplier leading, RaftObserver observer, DiskWatch disk) {
        this.log = log;
        this.leading = leading;
        this.observer = observer;
        this.disk = disk;
    }

    @Override
    public boolean init(LogStorageOptions options) {
        return log.init(options);
    }

    @Override
    public void shutdown() {
        log.shutdown();
    }

    @Override
    public long getFirstLogIndex() {
        return log.getFirstLogIndex();
    }

    @Override
    public long getLastLogIndex() {
        return log.getLastLogIndex();
    }

    @Override
    public LogEntry getEntry(long index) {
        return log.getEntryOrStub(index);
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        return log.getTerm(index);
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        long begin = System.nanoTime();
        int appended = disk.sync("appending to the Raft log", () -> log.appendEntries(entries));
        long bytes = 0;
        for (LogEntry entry : entries) {
            ByteBuffer data = entry.getData();
            bytes += data == null ? 0 : data.remaining();
        }
        observer.appended(leading.getAsBoolean(), appended, bytes, System.nanoTime() - begin);
        return appended;
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        observer.truncated(true);
        return disk.sync("truncating the Raft log", () -> log.truncatePrefix(firstIndexKept));
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        observer.truncated(false);
        return disk.sync("truncating the Raft log", () -> log.truncateSuffix(lastIndexKept));
    }

    @Override
    public boolean reset(long nextLogIndex) {
        return disk.sync("truncating the Raft log", () -> log.reset(nextLogIndex));
    }
}
