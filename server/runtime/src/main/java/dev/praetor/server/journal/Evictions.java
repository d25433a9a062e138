package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.EvictedKey;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys that have a floor of their own, because their oldest records were evicted. Immutable. */
final class Evictions {

    static final Evictions NONE = new Evictions(Map.of());

    /** No further key is evicted once the list takes this much, because each manifest and copied page contains it. */
    static final int MAX_BYTES = 256 << 10;

    private static final int ENTRY_BYTES = 32;

    private final Map<Bytes, EvictedKey> byKey;
    private final List<EvictedKey> newestFirst;

    private Evictions(Map<Bytes, EvictedKey> byKey) {
        this.byKey = byKey;
        newestFirst = byKey.values().stream()
                .sorted(Comparator.comparingLong(EvictedKey::through).reversed().thenComparing(EvictedKey::key))
                .toList();
    }

    /** Returns all keys, the one with the highest floor first. */
    List<EvictedKey> all() {
        return newestFirst;
    }

    /** Returns the key with the highest floor, or null if there is none. No record above that floor was evicted. */
    @Nullable
    EvictedKey newest() {
        return newestFirst.isEmpty() ? null : newestFirst.getFirst();
    }

    /** Whether a key's record is at or below that key's floor. */
    boolean covers(HistoryRecord record) {
        EvictedKey evicted = byKey.get(record.name());
        return evicted != null && record.index() <= evicted.through();
    }

    /** Returns the bytes that are left of {@link #MAX_BYTES}. */
    long room() {
        return MAX_BYTES
                - newestFirst.stream().mapToLong(each -> size(each.key())).sum();
    }

    /** Returns the bytes that evicting a key's records would add. */
    long cost(Bytes key) {
        return byKey.containsKey(key) ? 0 : size(key);
    }

    private static long size(Bytes key) {
        return (long) ENTRY_BYTES + key.length();
    }

    /** Adds keys, or raises their floors. */
    Evictions with(Collection<EvictedKey> more) {
        if (more.isEmpty()) {
            return this;
        }
        Map<Bytes, EvictedKey> merged = new HashMap<>(byKey);
        more.forEach(
                each -> merged.merge(each.key(), each, (old, next) -> old.through() > next.through() ? old : next));
        return new Evictions(merged);
    }

    /** Forgets the keys whose floor is below an index. */
    Evictions from(@Unsigned long index) {
        return newestFirst.isEmpty() || newestFirst.getLast().through() >= index
                ? this
                : NONE.with(newestFirst.stream()
                        .filter(each -> each.through() >= index)
                        .toList());
    }

    void write(MsgpackWriter out) {
        out.int32(newestFirst.size());
        for (EvictedKey each : newestFirst) {
            out.rawString(each.key());
            out.uint64(each.through());
            out.int64(each.millis());
        }
    }

    static Evictions read(MsgpackReader in) {
        List<EvictedKey> keys = new ArrayList<>();
        for (int remaining = in.int32(); remaining > 0; remaining--) {
            keys.add(new EvictedKey(in.rawString(), in.uint64(), in.int64()));
        }
        return NONE.with(keys);
    }
}
