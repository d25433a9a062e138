package dev.praetor.server.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.protocol.Encodings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The encodings of one result. An encoding requested concurrently is computed once; the other callers wait, which takes
 * no longer than encoding it themselves. Encoders run under this object's lock. The cache's lock is acquired inside it,
 * never the other way around.
 */
final class SharedEncodings implements Encodings {

    private final EncodingCache cache;

    @GuardedBy("this")
    private final List<Encoded> entries = new ArrayList<>(1);

    @GuardedBy("this")
    private boolean released;

    SharedEncodings(EncodingCache cache) {
        this.cache = cache;
    }

    /** One encoding. The cache owns its queue state. */
    static final class Encoded {

        final SharedEncodings owner;
        final Object form;
        final byte[] bytes;
        volatile boolean used;
        boolean queued;

        Encoded(SharedEncodings owner, Object form, byte[] bytes) {
            this.owner = owner;
            this.form = form;
            this.bytes = bytes;
        }
    }

    @Override
    public byte[] get(Object form, Supplier<byte[]> encoder) {
        Encoded created;
        synchronized (this) {
            for (Encoded each : entries) {
                if (each.form.equals(form)) {
                    each.used = true;
                    return each.bytes;
                }
            }
            created = new Encoded(this, form, encoder.get());
            entries.add(created);
            if (!released) {
                cache.add(created);
            }
        }
        cache.trim();
        return created.bytes;
    }

    @Override
    public synchronized boolean contains(Object form) {
        return entries.stream().anyMatch(each -> each.form.equals(form));
    }

    /**
     * Marks the result as outdated. Its bytes remain available to current holders but no longer count toward the cache
     * size.
     */
    void release() {
        synchronized (this) {
            if (!released) {
                released = true;
                entries.forEach(cache::forget);
            }
        }
    }

    /** Evicts an encoding. */
    void drop(Encoded form) {
        synchronized (this) {
            entries.remove(form);
        }
    }
}
