package dev.praetor.consensus.jraft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import org.jspecify.annotations.Nullable;

/** Identifies a log entry. Unlike JRaft's {@link LogId}, it is immutable. */
public record Position(long index, long term) {
    public static final Position NONE = new Position(0, 0);

    public static Position of(LogEntry entry) {
        return new Position(entry.getId().getIndex(), entry.getId().getTerm());
    }

    /** Returns the last entry that a snapshot covers. */
    public static Position of(@Nullable SnapshotMeta snapshot) {
        return snapshot == null ? NONE : new Position(snapshot.getLastIncludedIndex(), snapshot.getLastIncludedTerm());
    }

    /** Returns the position with the higher index, or this one if the indexes are equal. */
    public Position orLater(Position other) {
        return other.index > index ? other : this;
    }

    /** Returns whether no log can contain both entries, because terms never decrease along a log. */
    public boolean conflictsWith(Position other) {
        return (other.index <= index && other.term > term) || (other.index >= index && other.term < term);
    }

    @Override
    public String toString() {
        return "entry " + index + " of term " + term;
    }
}
