package dev.praetor.gossip.swim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A queue of broadcasts that are piggybacked on packets a limited number of times (wire-gossip.md 4.10 and 6.8). The
 * least transmitted message goes first, then the longest that fits, then the newest. Confined to the pool's thread.
 */
public final class TransmitQueue {

    private record Entry(
            int transmits,
            int length,
            long number,
            byte[] message,
            @Nullable String key,
            @Nullable Runnable done) {

        Entry sentOnce() {
            return new Entry(transmits + 1, length, number, message, key, done);
        }

        void finish() {
            if (done != null) {
                done.run();
            }
        }
    }

    private static final byte[] EMPTY = {};

    private final IntSupplier nodes;
    private final int multiplier;
    private final TreeSet<Entry> entries = new TreeSet<>(TransmitQueue::compare);
    private final Map<String, Entry> byKey = new HashMap<>();
    private long nextNumber;

    /**
     * @param nodes supplies the pool size, which determines the retransmit limit
     */
    public TransmitQueue(IntSupplier nodes, int multiplier) {
        this.nodes = nodes;
        this.multiplier = multiplier;
    }

    private static int compare(Entry left, Entry right) {
        if (left.transmits != right.transmits) {
            return Integer.compare(left.transmits, right.transmits);
        }
        return left.length != right.length
                ? Integer.compare(right.length, left.length)
                : Long.compare(right.number, left.number);
    }

    /**
     * Adds a message.
     *
     * @param key replaces any queued message with the same key; {@code null} replaces nothing
     * @param finished runs once, when the message reaches its retransmit limit or is replaced or pruned
     */
    public void add(@Nullable String key, byte[] message, @Nullable Runnable finished) {
        Entry entry = new Entry(0, message.length, nextNumber++, message, key, finished);
        Entry replaced = key == null ? null : byKey.put(key, entry);
        if (replaced != null) {
            entries.remove(replaced);
        }
        entries.add(entry);
        if (replaced != null) {
            replaced.finish();
        }
    }

    /** Drops the message with the given key, if there is one. */
    void remove(String key) {
        Entry removed = byKey.remove(key);
        if (removed != null) {
            entries.remove(removed);
            removed.finish();
        }
    }

    /**
     * Returns the messages for one packet. Each counts as one transmission.
     *
     * @param overhead the extra bytes per message
     * @param limit the total bytes available
     */
    public List<byte[]> take(int overhead, int limit) {
        List<byte[]> taken = new ArrayList<>();
        if (entries.isEmpty()) {
            return taken;
        }
        int transmitLimit = Formulas.retransmitLimit(multiplier, nodes.getAsInt());
        List<Entry> requeued = new ArrayList<>();
        List<Entry> finished = new ArrayList<>();
        int used = 0;
        int transmits = entries.getFirst().transmits();
        int last = entries.getLast().transmits();
        while (transmits <= last) {
            int free = limit - used - overhead;
            if (free <= 0) {
                break;
            }
            Entry found = longest(transmits, free);
            if (found == null) {
                transmits++;
                continue;
            }
            entries.remove(found);
            used += overhead + found.length();
            taken.add(found.message());
            if (found.transmits() + 1 >= transmitLimit) {
                forget(found);
                finished.add(found);
            } else {
                requeued.add(found.sentOnce());
            }
        }
        requeued.forEach(this::requeue);
        finished.forEach(Entry::finish);
        return taken;
    }

    /** Returns the longest message with the given transmit count that fits in {@code maxLength} bytes. */
    private @Nullable Entry longest(int transmits, int maxLength) {
        Entry found = entries.ceiling(new Entry(transmits, maxLength, Long.MAX_VALUE, EMPTY, null, null));
        return found == null || found.transmits() != transmits ? null : found;
    }

    private void requeue(Entry entry) {
        entries.add(entry);
        if (entry.key() != null) {
            byKey.put(entry.key(), entry);
        }
    }

    private void forget(Entry entry) {
        if (entry.key() != null) {
            byKey.remove(entry.key());
        }
    }

    public int size() {
        return entries.size();
    }

    /** Drops the most transmitted messages until {@code keep} remain. */
    public void prune(int keep) {
        while (entries.size() > keep) {
            Entry dropped = entries.pollLast();
            forget(dropped);
            dropped.finish();
        }
    }
}
