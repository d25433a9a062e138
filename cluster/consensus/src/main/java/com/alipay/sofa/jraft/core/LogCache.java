package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.alipay.sofa.jraft.util.SegmentList;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.Lock;

/**
 * Bounds the entries that JRaft keeps in memory until they are applied; it reads evicted entries from disk. JRaft's own
 * limit rejects appends instead, which deadlocks when the entries can commit only after further appends.
 *
 * @param limit in bytes
 */
public record LogCache(NodeImpl node, long limit) {
    private static final VarHandle LOCK;
    private static final VarHandle ENTRIES;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(LogManagerImpl.class, MethodHandles.lookup());
            LOCK = lookup.findVarHandle(LogManagerImpl.class, "writeLock", Lock.class);
            ENTRIES = lookup.findVarHandle(LogManagerImpl.class, "logsInMemory", SegmentList.class);
        } catch (ReflectiveOperationException cause) {
            throw new LinkageError("unsupported JRaft version", cause);
        }
    }

    /** Evicts the entries up to one that has just been synced, if the limit is exceeded. Call on the disk thread. */
    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // the field holds entries; an equal one may be unwritten
    public void trim(LogEntry synced) {
        LogManagerImpl manager = (LogManagerImpl) new UnlockedNode(node).log();
        SegmentList<LogEntry> entries = (SegmentList<LogEntry>) ENTRIES.get(manager);
        // A stale size only delays the eviction until the next append.
        if (entries.estimatedBytes() <= limit) {
            return;
        }
        long index = synced.getId().getIndex();
        Lock lock = (Lock) LOCK.get(manager);
        lock.lock();
        try {
            long position =
                    entries.isEmpty() ? -1 : index - entries.peekFirst().getId().getIndex();
            // A new leader may have replaced the entry while it was being written.
            if (position >= 0 && position < entries.size() && entries.get((int) position) == synced) {
                entries.removeFromFirstWhen(entry -> entry.getId().getIndex() <= index);
            }
        } finally {
            lock.unlock();
        }
    }
}
