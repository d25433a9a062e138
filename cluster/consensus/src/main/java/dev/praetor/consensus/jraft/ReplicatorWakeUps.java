package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Wraps JRaft's shared thread pool. After an append, JRaft wakes one pool thread per follower only to
 * build a request. {@link #runInline} does that work on the appending thread instead. Thread-safe.
 */
final class ReplicatorWakeUps extends ThreadPoolExecutor {

    private static final String GROUP = "praetor";

    /** A group without a pool of its own, which gets the shared one. */
    private static final String SHARED = "praetor-shared";

    private static final ScopedValue<List<Runnable>> DEFERRED = ScopedValue.newInstance();

    static {
        ThreadPoolsFactory.registerThreadPool(GROUP, new ReplicatorWakeUps());
    }

    /** JRaft accepts only a {@link ThreadPoolExecutor}. This one never starts a thread. */
    private ReplicatorWakeUps() {
        super(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>());
    }

    /** Returns the name of the Raft group whose tasks pass through this class. */
    static String group() {
        return GROUP;
    }

    /** Runs an append, and then the tasks that it submitted, once it has released JRaft's locks. */
    static void runInline(Runnable append) {
        List<Runnable> deferred = new ArrayList<>();
        try {
            ScopedValue.where(DEFERRED, deferred).run(append);
        } finally {
            deferred.forEach(Runnable::run);
        }
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the task is already a future
    public void execute(Runnable task) {
        if (DEFERRED.isBound()) {
            DEFERRED.get().add(task);
        } else {
            ThreadPoolsFactory.runInThread(SHARED, task);
        }
    }
}
