package dev.praetor.consensus.local;

import dev.praetor.state.command.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tail of the committed log that members may still need. Guarded by the lock of the owning {@link LocalCluster}.
 */
final class LocalLog {

    private final ArrayDeque<LocalEntry> entries = new ArrayDeque<>();
    private long lastIndex;
    private long lastTerm;

    long lastIndex() {
        return lastIndex;
    }

    long lastTerm() {
        return lastTerm;
    }

    /** Returns the index of the oldest retained entry, or the last index plus one if there is none. */
    long firstIndex() {
        return lastIndex - entries.size() + 1;
    }

    long append(long term, @Nullable Command command) {
        lastIndex++;
        lastTerm = term;
        entries.add(new LocalEntry(lastIndex, term, command));
        return lastIndex;
    }

    /** Returns up to {@code limit} entries in an inclusive range. The first entry must still be retained. */
    List<LocalEntry> read(long from, long to, int limit) {
        int count = (int) Math.min(limit, to - from + 1);
        List<LocalEntry> result = new ArrayList<>(Math.max(0, count));
        long skip = from - firstIndex();
        for (LocalEntry entry : entries) {
            if (result.size() >= count) {
                break;
            }
            if (skip-- <= 0) {
                result.add(entry);
            }
        }
        return result;
    }

    /** Discards the entries up to and including an index. */
    void truncate(long through) {
        while (!entries.isEmpty() && entries.getFirst().index() <= through) {
            entries.removeFirst();
        }
    }
}
