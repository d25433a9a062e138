package dev.praetor.base.memory;

import dev.praetor.base.task.Tasks;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes of one {@link HeapShare} against its own limit and against the limit that all pools share. A pool
 * calls {@link #tryReserve} and {@link #release}. Data and caches, which know their size, report it with {@link #set}.
 *
 * <p>When either limit is reached, small holders may overdraw the pool by 1/32 of its limit, which comes out of the
 * reserve. Any release repays the overdraft first. A few large requests therefore cannot lock out heartbeats, and one
 * pool's small holders cannot lock out another's. Thread-safe and lock-free.
 */
public final class HeapPool {

    /** A request, response or value of up to this many bytes is small. */
    public static final int SMALL = 64 * 1024;

    private static final int OVERDRAFT_DIVISOR = 32;

    /** A cache keeps this part of its limit however full the heap is, so that its busiest entries stay. */
    private static final int MIN_CACHE_DIVISOR = 16;

    private final HeapLedger ledger;
    private final HeapShare share;
    private final long limit;
    private final Runnable trim;
    private final HeapLedger.Account account;
    private final AtomicLong overdraft = new AtomicLong();

    public HeapPool(HeapLedger ledger, HeapShare share, long limit, Runnable trim) {
        this.ledger = ledger;
        this.share = share;
        this.limit = limit;
        this.trim = trim;
        this.account = ledger.open(this, share);
    }

    public static HeapPool of(HeapShare share) {
        return of(share, share.bytes());
    }

    /** Creates a pool with another limit than its share's, in bytes. */
    public static HeapPool of(HeapShare share, long limit) {
        return ofCache(share, limit, () -> {});
    }

    /**
     * Creates the counter of a cache.
     *
     * @param trim evicts entries until the cache fits its {@link #allowance}; called with no lock held
     */
    public static HeapPool ofCache(HeapShare share, long limit, Runnable trim) {
        return new HeapPool(HeapLedger.PROCESS, share, limit, trim);
    }

    /** Reserves bytes. Returns false and reserves nothing if that would exceed a limit. */
    public boolean tryReserve(long bytes) {
        if (bytes == 0) {
            return true;
        }
        if (account.used.addAndGet(bytes) <= limit && (chargeLedger(bytes) || retryLedger(bytes))) {
            return true;
        }
        account.used.addAndGet(-bytes);
        return false;
    }

    /**
     * Like {@link #tryReserve(long)}, but lets a small holder overdraw the pool.
     *
     * @param held all bytes of the request or value, including the new ones
     */
    public boolean tryReserve(long bytes, long held) {
        if (tryReserve(bytes)) {
            return true;
        }
        long maxOverdraft = limit / OVERDRAFT_DIVISOR;
        if (held > SMALL
                || overdraft.getAndUpdate(drawn -> drawn + bytes <= maxOverdraft ? drawn + bytes : drawn) + bytes
                        > maxOverdraft) {
            return false;
        }
        add(bytes);
        return true;
    }

    private boolean chargeLedger(long bytes) {
        return ledger.tryAdd(account, bytes, sharedLimit());
    }

    private boolean retryLedger(long bytes) {
        return ledger.refundCollected() && chargeLedger(bytes);
    }

    /** Counts bytes that cannot be rejected. The caller must bound them in another way. */
    public void add(long bytes) {
        account.used.addAndGet(bytes);
        ledger.add(account, bytes);
    }

    public void release(long bytes) {
        if (bytes == 0) {
            return;
        }
        add(-bytes);
        if (overdraft.get() > 0) {
            overdraft.updateAndGet(drawn -> Math.max(0, drawn - bytes));
        }
    }

    /** Replaces the count, without checking a limit. */
    public void set(long bytes) {
        if (account.used.get() != bytes) {
            ledger.add(account, bytes - account.used.getAndSet(bytes));
        }
    }

    public long reserved() {
        return account.used.get();
    }

    /** The pool's own limit, in bytes. */
    public long limit() {
        return limit;
    }

    /** The most bytes that this pool or cache may hold at the moment, given what the others hold. */
    public long allowance() {
        return switch (share.kind()) {
            case DATA -> limit;
            case CACHE -> Math.clamp(reserved() + ledger.unused(), limit / MIN_CACHE_DIVISOR, limit);
            default -> Math.clamp(reserved() + sharedLimit() - ledger.pooled(), 0, limit);
        };
    }

    /** Names the limit that has just rejected a reservation, starting with its size: {@code 1024 bytes, …}. */
    public String describeLimit() {
        if (allowance() < limit) {
            return sharedLimit() + " bytes, the part of the heap that all memory pools share";
        }
        return limit + " bytes";
    }

    private long sharedLimit() {
        return ledger.poolLimit(share.kind(), limit);
    }

    void trim() {
        Tasks.run("cache_trim", trim);
    }
}
