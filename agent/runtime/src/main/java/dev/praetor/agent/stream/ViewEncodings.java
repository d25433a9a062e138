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
 * <p>An encoding is kept from its second use, because a service's only watcher never reads a version twice. Until then,
 * or if it does not fit, it is held weakly, so the watchers that one change wakes still share it.
 *
 * <p>Thread-safe. Writers hold this object's lock, so concurrent readers encode once.
 */
final class ViewEncodings implements Encodings {

    /** The estimated size in bytes of an entry, without its content. */
    static final int ENTRY_OVERHEAD = 512;

    private final LongPredicate charge;
    private final Map<Object, byte[]> kept = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final Map<Object, WeakReference<byte[]>> weak = new HashMap<>();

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
        WeakReference<byte[]> previous = weak.get(format);
        byte[] recent = previous == null ? null : previous.get();
        byte[] bytes = recent == null ? encoder.get() : recent;
        if (previous == null && !charge.test(ENTRY_OVERHEAD)) {
            return bytes;
        }
        if (previous != null && charge.test(bytes.length)) {
            weak.remove(format);
            kept.put(format, bytes);
        } else {
            weak.put(format, new WeakReference<>(bytes));
        }
        return bytes;
    }

    @Override
    public boolean contains(Object format) {
        return kept.containsKey(format);
    }
}
