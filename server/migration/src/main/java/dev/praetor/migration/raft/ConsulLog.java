package dev.praetor.migration.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.model.migration.ConsulLogEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The end of Consul's Raft log, as a non-voter receives it during one takeover. Thread-safe, and without I/O.
 *
 * <p>An ordinary follower has the whole log, or a snapshot in place of its start. This one needs only the entries after
 * a snapshot that it downloads separately. So it accepts whichever position the leader names first as its <em>base</em>,
 * and keeps the entries after that. The base moves forward when entries are consumed, when the buffer is full, and
 * when the leader sends a snapshot. It moves back if a new leader may have overwritten it.
 *
 * <p><b>The invariant:</b> the entries are contiguous, follow the base in some leader's log, and are committed up to
 * the commit index. Nothing guarantees that the base is early enough, so the reader is told if it has missed entries.
 *
 * <p>Acknowledging entries that are only in memory is safe because a leader ignores non-voters when it commits. If a
 * configuration makes this server a voter, the log closes before it acknowledges that entry.
 */
public final class ConsulLog {

    /** The estimated memory of an entry besides its data. */
    private static final int ENTRY_BYTES = 192;

    private static final long BATCH_BYTES = 4 << 20;

    private final String selfId;
    private final long maxBytes;

    @GuardedBy("this")
    private final NavigableMap<Long, ConsulLogEntry> entries = new TreeMap<>();

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private long leaderTerm;

    /** Negative until the leader has named a position. */
    @GuardedBy("this")
    private long baseIndex = -1;

    @GuardedBy("this")
    private long baseTerm;

    @GuardedBy("this")
    private long commitIndex;

    @GuardedBy("this")
    private String closedBecause = "";

    public ConsulLog(String selfId) {
        this(selfId, HeapShare.CONSUL_LOG.bytes());
    }

    ConsulLog(String selfId, long maxBytes) {
        this.selfId = selfId;
        this.maxBytes = maxBytes;
    }

    /**
     * Handles a request. The response always has the request's term, because a higher one would depose its sender.
     *
     * @throws IOException if the request must get an error
     */
    public synchronized RaftResponse receive(LeaderMessage message) throws IOException {
        if (message.voters().contains(selfId)) {
            close("Consul's Raft configuration lists this standby as a voter");
        }
        requireOpen();
        if (message.term() < leaderTerm) {
            throw new IOException("a newer leader is known");
        }
        leaderTerm = message.term();
        boolean success = switch (message) {
            case LeaderMessage.Entries request -> request.isHeartbeat() || append(request);
            case LeaderMessage.Snapshot request -> skipTo(request.lastIndex(), request.lastTerm());
        };
        requireOpen();
        // After a rejection, the leader continues from this index.
        return new RaftResponse(message.term(), success, Math.max(0, success ? lastIndex() : resumeIndex()));
    }

    /** Returns the index before the first entry, or -1 if the leader has sent nothing but heartbeats. */
    public synchronized long baseIndex() {
        return baseIndex;
    }

    public synchronized long commitIndex() {
        return commitIndex;
    }

    /**
     * Commits the log up to an entry that a majority has stored.
     *
     * @return false if the log lacks that entry. One with the same index and term implies the same earlier entries
     */
    public synchronized boolean commit(long index, long term) {
        boolean present = contains(index, term);
        if (present) {
            commitIndex = Math.max(commitIndex, index);
        }
        return present;
    }

    /**
     * Drops the entries up to {@code after}, and returns a batch of the committed ones that follow, up to
     * {@code through}. Returns null if the next entry is no longer available.
     */
    public synchronized @Nullable List<ConsulLogEntry> read(long after, long through) {
        while (!entries.isEmpty() && entries.firstKey() <= Math.min(after, commitIndex)) {
            dropFirst();
        }
        if (baseIndex > after) {
            return null;
        }
        List<ConsulLogEntry> batch = new ArrayList<>();
        long size = 0;
        for (ConsulLogEntry entry : entries.tailMap(after, false).values()) {
            if (entry.index() > Math.min(through, commitIndex) || size >= BATCH_BYTES) {
                break;
            }
            batch.add(entry);
            size += size(entry);
        }
        return batch;
    }

    /** Frees the entries and refuses all further requests. Only the first reason is kept. */
    public synchronized void close(String reason) {
        closedBecause = closedBecause.isEmpty() ? reason : closedBecause;
        restartAt(-1, 0);
    }

    /** Returns why the log is closed, or an empty string if it is open. */
    public synchronized String closedBecause() {
        return closedBecause;
    }

    @GuardedBy("this")
    private boolean append(LeaderMessage.Entries request) {
        long previous = request.prevIndex();
        if (!matches(previous, request.prevTerm())) {
            if (baseIndex >= 0 && previous <= commitIndex && previous >= baseIndex) {
                return conflict(previous);
            }
            if (baseIndex >= 0 && previous > baseIndex) {
                return false;
            }
            restartAt(previous, request.prevTerm());
        }
        for (ConsulLogEntry entry : request.entries()) {
            if (entry.index() < baseIndex || contains(entry.index(), entry.term())) {
                continue;
            }
            if (entry.index() <= commitIndex) {
                return conflict(entry.index());
            }
            while (lastIndex() >= entry.index()) {
                bytes -= size(entries.pollLastEntry().getValue());
            }
            entries.put(entry.index(), entry);
            bytes += size(entry);
        }
        // Entries beyond this request may be an older leader's.
        long matched = previous + request.entries().size();
        commitIndex = Math.max(commitIndex, Math.min(request.commitIndex(), matched));
        while (bytes > maxBytes) {
            dropFirst();
        }
        return true;
    }

    @GuardedBy("this")
    private boolean skipTo(long index, long term) {
        if (!matches(index, term)) {
            restartAt(index, term);
        }
        commitIndex = Math.max(commitIndex, index);
        return true;
    }

    /** Every leader has the committed entries, so a position before a committed base needs no comparison. */
    @GuardedBy("this")
    private boolean matches(long index, long term) {
        return index < baseIndex ? baseIndex <= commitIndex : contains(index, term);
    }

    @GuardedBy("this")
    private boolean contains(long index, long term) {
        ConsulLogEntry entry = entries.get(index);
        return entry == null ? index == baseIndex && term == baseTerm : entry.term() == term;
    }

    @GuardedBy("this")
    private boolean conflict(long index) {
        close("Consul's leader replaced the committed entry " + index);
        return false;
    }

    @GuardedBy("this")
    private long lastIndex() {
        return baseIndex + entries.size();
    }

    @GuardedBy("this")
    private long resumeIndex() {
        return Math.max(baseIndex, commitIndex);
    }

    @GuardedBy("this")
    private void restartAt(long index, long term) {
        entries.clear();
        bytes = 0;
        baseIndex = index;
        baseTerm = term;
        commitIndex = Math.min(commitIndex, Math.max(0, index));
    }

    @GuardedBy("this")
    private void dropFirst() {
        ConsulLogEntry first = Objects.requireNonNull(entries.pollFirstEntry()).getValue();
        bytes -= size(first);
        baseIndex = first.index();
        baseTerm = first.term();
    }

    @GuardedBy("this")
    private void requireOpen() throws IOException {
        if (!closedBecause.isEmpty()) {
            throw new IOException(closedBecause);
        }
    }

    private static long size(ConsulLogEntry entry) {
        return (long) ENTRY_BYTES
                + entry.payload().length()
                + entry.chunkHeader().length();
    }
}
