package dev.praetor.consensus.jraft.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The indexes and terms of an open log's entries, which stay known if the entries become unreadable. Thread-safe. */
final class LogTerms {
    /** The first index of each term, mapped to that term. */
    @GuardedBy("this")
    private final NavigableMap<Long, Long> starts = new TreeMap<>();

    @GuardedBy("this")
    private long last;

    synchronized void load(LogContents contents) {
        starts.clear();
        starts.putAll(contents.terms());
        last = contents.last().index();
    }

    /** Returns 1 for an empty log. */
    synchronized long first() {
        return starts.isEmpty() ? 1 : starts.firstKey();
    }

    /** Returns 0 for an empty log. */
    synchronized long last() {
        return starts.isEmpty() ? 0 : last;
    }

    synchronized boolean contains(long index) {
        return index >= first() && index <= last();
    }

    /** Returns 0 if the log lacks the entry. */
    synchronized long term(long index) {
        return contains(index) ? starts.floorEntry(index).getValue() : 0;
    }

    synchronized void add(Position entry) {
        if (starts.isEmpty() || term(last) != entry.term()) {
            starts.put(entry.index(), entry.term());
        }
        last = entry.index();
    }

    synchronized void removeBefore(long index) {
        if (contains(index)) {
            starts.put(index, term(index));
        }
        starts.headMap(index).clear();
    }

    synchronized void removeAfter(long index) {
        starts.tailMap(index, false).clear();
        last = Math.min(last, index);
    }
}
