package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.protocol.Encodings;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * The encodings of one response from a view, as far as they fit into the memory budget.
 *
 * <p>Most versions of a service are read once or twice before the next change replaces them. Keeping their JSON would
 * save little, but it would live long enough to reach the old generation, where only a full collection frees it. So a
 * large encoding is held weakly at first, which lets a young collection free it, and is kept only once it has proved
 * popular.
 *
 * <p>Thread-safe. Writers hold this object's lock, so concurrent readers encode once.
 */
final class ViewEncodings implements Encodings {

    /** Encodings up to this size, such as most DNS responses, are kept from their first use. */
    static final int SMALL_BYTES = 4096;

    /** The number of uses after which a larger encoding is kept. */
    static final int POPULAR_USES = 8;

    /** The estimated size in bytes of an entry, without its content. */
    static final int ENTRY_OVERHEAD = 512;

    private final LongPredicate charge;
    private final Map<Object, byte[]> kept = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final Map<Object, Candidate> candidates = new HashMap<>();

    private record Candidate(WeakReference<byte[]> bytes, int uses) {}

    /** @param charge reserves bytes until the view changes, and returns whether the budget had room for them */
    ViewEncodings(LongPredicate charge) {
        this.charge = charge;
    }

    @Override
    public byte[] get(Object format, Supplier<byte[]> encoder) {
        byte[] cached = kept.get(format);
        return cached == null ? encode(format, encoder) : cached;
    }

    private synchronized byte[] encode(Object format, Supplier<byte[]> encoder) {
        byte[] cached = kept.get(format);
        if (cached != null) {
            return cached;
        }
        Candidate candidate = candidates.get(format);
        byte[] recent = candidate == null ? null : candidate.bytes().get();
        byte[] bytes = recent == null ? encoder.get() : recent;
        if (candidate == null && !charge.test(ENTRY_OVERHEAD)) {
            return bytes;
        }
        int uses = candidate == null ? 1 : Math.min(candidate.uses() + 1, POPULAR_USES);
        if ((bytes.length <= SMALL_BYTES || uses == POPULAR_USES) && charge.test(bytes.length)) {
            candidates.remove(format);
            kept.put(format, bytes);
        } else {
            candidates.put(format, new Candidate(new WeakReference<>(bytes), uses));
        }
        return bytes;
    }

    @Override
    public boolean contains(Object format) {
        return kept.containsKey(format);
    }
}
