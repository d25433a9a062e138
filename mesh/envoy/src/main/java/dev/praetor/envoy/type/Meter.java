package dev.praetor.envoy.type;

import dev.praetor.base.memory.Budget;
import dev.praetor.base.memory.Headroom;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Meters the messages that one computation builds, encodes and decodes. The meter is bound to the thread instead of
 * being passed along, so that no code that builds a resource can omit it. Used by one thread.
 */
public final class Meter {

    /** A tree takes about 16 times the size of its encoding, so a higher limit would only delay the encoder's error. */
    public static final long LIMIT = Math.min(16L * Encoder.MAX_BYTES, HeapShare.ENVOY_RESOURCE.bytes());

    /** The approximate size of a field, with its share of the message. */
    private static final int FIELD_BYTES = 80;

    private static final int HEADROOM_STEP = 1 << 20;
    private static final ScopedValue<Meter> CURRENT = ScopedValue.newInstance();

    private final Budget budget;
    private long checked;
    private long encoded;
    private @Nullable MemoryLimitException exceeded;

    /** @param limit in bytes */
    public Meter(long limit) {
        budget = Budget.of(
                limit,
                "the memory to build an Envoy resource",
                "use fewer routes, splits, targets or intentions; " + HeapShare.REMEDY);
    }

    /**
     * Runs a computation. A nested computation with its own meter does not charge this one.
     *
     * @throws MemoryLimitException if it reaches the limit, even if it catches the error: its result may lack a part
     */
    public <T> T run(Supplier<T> computation) {
        T result = ScopedValue.where(CURRENT, this).call(computation::get);
        if (exceeded != null) {
            throw exceeded;
        }
        return result;
    }

    /** Returns the bytes charged so far. */
    public long spent() {
        return budget.spent();
    }

    /** Returns the total size of the messages encoded so far. */
    public long encoded() {
        return encoded;
    }

    /** Returns whether the computation was stopped. */
    public boolean stopped() {
        return exceeded != null;
    }

    /** Returns whether the computation stopped because the heap was full, so that a retry may succeed. */
    public boolean starved() {
        return exceeded != null && exceeded.isTemporary();
    }

    /** Charges the current computation, if there is one. */
    public static void charge(long bytes) {
        if (CURRENT.isBound()) {
            CURRENT.get().add(bytes);
        }
    }

    static void chargeField(@Nullable Object value) {
        charge(FIELD_BYTES + sizeOf(value));
    }

    static void chargeEncoded(int bytes) {
        if (CURRENT.isBound()) {
            CURRENT.get().encoded += bytes;
            CURRENT.get().add(bytes);
        }
    }

    /** Nested messages were charged when they were built. */
    private static long sizeOf(@Nullable Object value) {
        if (value instanceof List<?> list) {
            long size = 0;
            for (Object element : list) {
                size += Integer.BYTES + sizeOf(element);
            }
            return size;
        }
        return value instanceof String text ? text.length() : 0;
    }

    private void add(long bytes) {
        if (exceeded == null) {
            try {
                budget.charge(bytes);
                if (spent() - checked >= HEADROOM_STEP) {
                    checked = spent();
                    Headroom.PROCESS.require(Math.max(bytes, HEADROOM_STEP), "an Envoy resource");
                }
                return;
            } catch (MemoryLimitException e) {
                exceeded = e;
            }
        }
        // Classes build constant messages on first use, and a class whose initializer throws stays unusable.
        if (StackWalker.getInstance()
                .walk(frames -> frames.noneMatch(frame -> frame.getMethodName().equals("<clinit>")))) {
            throw exceeded;
        }
    }
}
