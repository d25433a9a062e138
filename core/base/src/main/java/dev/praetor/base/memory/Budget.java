package dev.praetor.base.memory;

import java.util.function.Supplier;

/**
 * Meters work whose cost the size of its input does not bound, such as compiling a discovery chain or decoding a
 * message. The work charges an estimate in bytes before each allocation or repeated step, so it stops at the limit
 * instead of being measured when it is complete.
 *
 * <p>Never let a budget decide the outcome of a log entry: check it before the entry is proposed. A budget belongs to
 * one computation and is not thread-safe.
 */
public final class Budget {

    private final long limit;
    private final Supplier<? extends RuntimeException> exceeded;
    private long spent;

    /**
     * Creates a budget for work that reports errors with its own exception type.
     *
     * @param limit in bytes
     * @param exceeded creates the error, which must name the limit
     */
    public Budget(long limit, Supplier<? extends RuntimeException> exceeded) {
        this.limit = limit;
        this.exceeded = exceeded;
    }

    /**
     * Creates a budget that throws a {@link MemoryLimitException}.
     *
     * @param limit in bytes
     * @param work the subject of the error message: {@code "the route table"}
     * @param remedy advice for the user: {@code "use fewer routes"}
     */
    public static Budget of(long limit, String work, String remedy) {
        return new Budget(limit, () -> {
            String size = limit % (1 << 20) == 0 ? (limit >> 20) + " MiB" : limit + " bytes";
            return MemoryLimitException.tooLarge(work + " exceeds the limit of " + size + "; " + remedy);
        });
    }

    /** Creates a budget that only counts, for data that the cluster has already accepted. */
    public static Budget unlimited() {
        return new Budget(Long.MAX_VALUE, IllegalStateException::new);
    }

    /** Charges a non-negative number of bytes, and throws if the total exceeds the limit. */
    public void charge(long bytes) {
        spent = bytes > Long.MAX_VALUE - spent ? Long.MAX_VALUE : spent + bytes;
        if (spent > limit) {
            throw exceeded.get();
        }
    }

    /** The total so far, in bytes. */
    public long spent() {
        return spent;
    }
}
