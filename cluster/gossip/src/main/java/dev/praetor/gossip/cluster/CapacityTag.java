package dev.praetor.gossip.cluster;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.gossip.Member;
import java.util.Map;
import java.util.TreeMap;

/** The LAN gossip tag in which a server reports how much state it can hold. API responses omit it. */
public final class CapacityTag {

    /** The value is in MiB. */
    public static final String TAG = "praetor_cap";

    /** The heap that a server needs besides its state. */
    private static final long BASELINE = 48L << 20;

    private static final long HEAP_STEP = 64L << 20;
    private static final long MAX_COMPRESSED_HEAP = 31L << 30;

    /** The capacity of this process in bytes. */
    public static final long LOCAL =
            capacity(HeapShare.heap(), System.getProperty("java.vm.compressedOopsMode") != null);

    private CapacityTag() {}

    /**
     * Leaves at least half of the heap for requests, caches, old row versions and garbage.
     *
     * @param compressedReferences false with ZGC and from 32 GB, where rows are up to half as large again as estimated
     */
    static long capacity(long heap, boolean compressedReferences) {
        long bytes = Math.clamp((heap - BASELINE) / 3 * 2, heap / 8, HeapShare.STATE.bytesOf(heap));
        return Math.max(1, (compressedReferences ? bytes : bytes / 3 * 2) >> 20) << 20;
    }

    /** Returns the smallest heap with at least this capacity, as a multiple of 64 MiB. Both are in bytes. */
    public static long heapFor(long capacity) {
        long heap = HEAP_STEP;
        while (capacity(heap, heap < MAX_COMPRESSED_HEAP) < capacity) {
            heap += HEAP_STEP;
        }
        return heap;
    }

    public static Map<String, String> addTo(Map<String, String> tags) {
        Map<String, String> marked = new TreeMap<>(tags);
        marked.put(TAG, Long.toString(LOCAL >> 20));
        return marked;
    }

    /** Returns a member's capacity in bytes, or {@link Long#MAX_VALUE} if it reports none, as Consul does. */
    public static long of(Member member) {
        return parse(member.tag(TAG));
    }

    /** Like {@link #of}, for the tag's value. */
    public static long parse(String value) {
        return !value.isEmpty() && value.matches("[1-9][0-9]{0,8}") ? Long.parseLong(value) << 20 : Long.MAX_VALUE;
    }
}
