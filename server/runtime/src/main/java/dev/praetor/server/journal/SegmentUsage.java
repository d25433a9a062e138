package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which keys fill a segment. It is measured by reading the segment and never stored, so it is also available for
 * records that a peer sent.
 *
 * @param total all records, whose size is below the segment's if values were erased
 * @param keys lower bounds for the keys that take a noticeable part of a full segment
 * @param samples the key of one record per {@link #SAMPLES}th of the section's size limit; a prefix if it is too long
 */
record SegmentUsage(Tally total, Map<Bytes, Tally> keys, List<NameFilter> samples) {

    /** The number of samples in a full section. */
    static final int SAMPLES = 1024;

    /** Longer keys are not counted, which bounds the memory for names. */
    static final int MAX_KEY_BYTES = 512;

    /** A key is counted if it takes this fraction of a full segment: half the share that makes it busy. */
    private static final int MAX_KEYS = 2 * EvictionPlan.BUSY_DIVISOR;

    /** A number of records and their size. */
    record Tally(long records, long bytes) {

        static final Tally ZERO = new Tally(0, 0);

        Tally plus(Tally other) {
            return new Tally(records + other.records, bytes + other.bytes);
        }
    }

    /** Reads a segment of a section whose size limit is {@code maxBytes}. Blocks. */
    static SegmentUsage measure(SegmentStore store, Segment segment, long maxBytes) {
        Meter meter = new Meter(maxBytes);
        store.scan(segment.id(), List.of(), segment.range(), meter::add);
        return meter.finish();
    }

    private static final class Counter {
        long records;
        long bytes;

        /** The bytes, less what {@link Meter#forgetLightKeys} has subtracted. */
        long weight;
    }

    /** Finds the heavy keys in bounded memory, with the algorithm of Misra and Gries. */
    private static final class Meter {
        private final long minKeyBytes;
        private final long sampleBytes;
        private final Map<Bytes, Counter> counters = new HashMap<>();
        private final List<NameFilter> samples = new ArrayList<>();
        private long records;
        private long bytes;

        Meter(long maxBytes) {
            minKeyBytes = maxBytes / JournalWriter.SEGMENTS / MAX_KEYS;
            sampleBytes = Math.max(1, maxBytes / SAMPLES);
        }

        boolean add(HistoryRecord record) {
            Bytes key = record.name();
            boolean tooLong = key.length() > MAX_KEY_BYTES;
            records++;
            bytes += record.size();
            while (samples.size() * sampleBytes + sampleBytes / 2 < bytes) {
                samples.add(new NameFilter(tooLong ? key.slice(0, MAX_KEY_BYTES) : key, tooLong));
            }
            if (!tooLong) {
                Counter counter = counters.computeIfAbsent(key, _ -> new Counter());
                counter.records++;
                counter.bytes += record.size();
                counter.weight += record.size();
            }
            if (counters.size() == 4 * MAX_KEYS) {
                forgetLightKeys();
            }
            return true;
        }

        /** Subtracts the median from all weights, so that keys that were heavy once cannot keep new ones out. */
        private void forgetLightKeys() {
            long[] weights = counters.values().stream()
                    .mapToLong(counter -> counter.weight)
                    .sorted()
                    .toArray();
            counters.values().forEach(counter -> counter.weight -= weights[weights.length / 2]);
            counters.values().removeIf(counter -> counter.weight <= 0);
        }

        SegmentUsage finish() {
            Map<Bytes, Tally> keys = new HashMap<>();
            counters.forEach((key, counter) -> {
                if (counter.bytes >= minKeyBytes) {
                    keys.put(key, new Tally(counter.records, counter.bytes));
                }
            });
            return new SegmentUsage(new Tally(records, bytes), keys, samples);
        }
    }
}
