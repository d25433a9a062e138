package dev.praetor.server.probe;

import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;

/** Bounds the lists in one sync. */
final class Batches {

    private static final int MAX_CHARS = 64 * 1024;
    private static final int CHARS_PER_ITEM = 64;

    private Batches() {}

    /** Removes and returns the oldest items, up to the one that reaches the size limit. */
    static <T> List<T> take(SequencedMap<Long, T> queue, Function<T, String> payload) {
        List<T> batch = new ArrayList<>();
        long size = 0;
        while (size < MAX_CHARS && !queue.isEmpty()) {
            T item = queue.sequencedValues().removeFirst();
            size += CHARS_PER_ITEM + payload.apply(item).length();
            batch.add(item);
        }
        return batch;
    }
}
