package dev.praetor.base.memory;

import dev.praetor.base.memory.HeapShare.Kind;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The parent of all {@link HeapPool}s, which keeps their sum within the heap.
 *
 * <p><b>Problem.</b> Each {@link HeapShare} is generous, because a workload usually needs only one or two of them.
 * Together they are several heaps, and running out of memory stops the process.
 *
 * <p><b>Invariant.</b> {@code data + pools + caches <= heap - reserve}. The reserve holds what is not counted: the
 * agent itself, Raft, small requests, and room for the garbage collector. The three terms give way differently:
 *
 * <ul>
 *   <li><i>Data</i> is never rejected here, because a follower must apply whatever the leader has committed.
 *   <li><i>Pools</i> reject reservations. Their memory cannot be taken back, so on a server they must leave room for
 *       the state to grow to its quota. That leaves them a third of the heap.
 *   <li><i>Caches</i> use whatever is left, and are trimmed in the background when data or pools grow.
 * </ul>
 *
 * <p>There are two exceptions. {@link Kind#RESPONSES} may borrow the state's unused quota, because the size of a
 * response depends on the state and it is gone within seconds. And pools keep an eighth of the heap even if the data
 * exceeds its quota, as on a non-voter with a small heap, so that the operator can still inspect and delete it.
 *
 * <p><b>Rejected alternatives.</b> Fixed shares that add up to one heap would cut every limit to a third. Measuring the
 * free heap, as {@link Headroom} does, needs a full collection to tell data from garbage, and says nothing about memory
 * that the state will need later.
 *
 * <p>There is one ledger per heap, so servers in the same JVM share it. It holds pools weakly and refunds those that
 * have been collected, so a stopped server needs no cleanup. Thread-safe and lock-free.
 */
public final class HeapLedger {

    public static final HeapLedger PROCESS = new HeapLedger(
            HeapShare.heap(), task -> Thread.ofVirtual().name("cache-trim").start(task));

    /** What a small agent needs besides the counted memory. Large heaps reserve a sixth. */
    private static final long MIN_RESERVE = 32L << 20;

    /** Caches are trimmed again only after the total has changed by this many bytes. */
    private static final long TRIM_STEP = 256 << 10;

    private final long heap;
    private final long usable;
    private final Executor trimmer;
    private final AtomicLong data = new AtomicLong();
    private final AtomicLong pools = new AtomicLong();
    private final AtomicLong caches = new AtomicLong();
    private final Set<Account> accounts = ConcurrentHashMap.newKeySet();
    private final ReferenceQueue<HeapPool> collected = new ReferenceQueue<>();
    private final AtomicBoolean trimming = new AtomicBoolean();
    private volatile long totalAfterTrim;
    private volatile boolean server;

    /** The bytes of one pool. It outlives the pool, so that they can be refunded. */
    static final class Account extends WeakReference<HeapPool> {
        final AtomicLong used = new AtomicLong();
        private final AtomicLong total;

        private Account(HeapPool pool, ReferenceQueue<HeapPool> queue, AtomicLong total) {
            super(pool, queue);
            this.total = total;
        }
    }

    /**
     * Creates a ledger. Use {@link #PROCESS}, except in a test that must not depend on the rest of the JVM.
     *
     * @param trimmer runs the caches' trim actions, on a thread that holds no locks
     */
    public HeapLedger(long heap, Executor trimmer) {
        this.heap = heap;
        this.usable = heap - Math.max(heap / 6, Math.min(heap / 2, MIN_RESERVE));
        this.trimmer = trimmer;
    }

    Account open(HeapPool pool, HeapShare share) {
        AtomicLong total = switch (share.kind()) {
            case DATA -> data;
            case POOL, RESPONSES -> pools;
            case CACHE -> caches;
            case RESERVED, OPERATION, NATIVE -> throw new IllegalArgumentException(share + " is not a shared limit");
        };
        if (share == HeapShare.STATE) {
            server = true;
        }
        refundCollected();
        Account account = new Account(pool, collected, total);
        accounts.add(account);
        return account;
    }

    /** Returns whether any pool had been collected. */
    boolean refundCollected() {
        boolean found = false;
        for (Reference<?> next = collected.poll(); next != null; next = collected.poll()) {
            Account account = (Account) next;
            accounts.remove(account);
            account.total.addAndGet(-account.used.getAndSet(0));
            found = true;
        }
        return found;
    }

    /** The limit for all pools together, as it applies to a reservation in one with this kind and limit. */
    long poolLimit(Kind kind, long ownLimit) {
        long besideData = Math.max(heap / 8, usable - data.get());
        long shared = kind == Kind.RESPONSES ? Math.max(heap / 3, ownLimit) : heap / 3;
        return server ? Math.min(shared, besideData) : besideData;
    }

    long pooled() {
        return pools.get();
    }

    /** The bytes that nothing uses. Negative while the caches need trimming. */
    long unused() {
        return usable - total();
    }

    private long total() {
        return data.get() + pools.get() + caches.get();
    }

    /** Counts more bytes unless the account's kind would then exceed a limit. */
    boolean tryAdd(Account account, long bytes, long limit) {
        if (account.total.addAndGet(bytes) > limit) {
            account.total.addAndGet(-bytes);
            return false;
        }
        trimIfFull();
        return true;
    }

    /** Counts more or fewer bytes. */
    void add(Account account, long bytes) {
        account.total.addAndGet(bytes);
        if (bytes > 0) {
            trimIfFull();
        }
    }

    private void trimIfFull() {
        long total = total();
        if (total > usable && Math.abs(total - totalAfterTrim) >= TRIM_STEP && trimming.compareAndSet(false, true)) {
            trimmer.execute(this::trim);
        }
    }

    private void trim() {
        try {
            refundCollected();
            for (Account account : accounts) {
                HeapPool pool = account.get();
                if (pool != null && account.used.get() > 0 && unused() < 0) {
                    pool.trim();
                }
            }
        } finally {
            totalAfterTrim = total();
            trimming.set(false);
        }
    }
}
