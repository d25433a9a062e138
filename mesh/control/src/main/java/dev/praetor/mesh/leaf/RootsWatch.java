package dev.praetor.mesh.leaf;

import dev.praetor.base.task.SerialExecutor;
import dev.praetor.model.connect.IndexedCARoots;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Shares one watch of the datacenter's CA roots. It runs only while there are listeners, and keeps the last roots while
 * the servers are unreachable. Thread-safe; the mailbox owns the state.
 */
public final class RootsWatch {

    private final Function<Watch.Listener<IndexedCARoots>, Watch> source;
    private final Executor mailbox = SerialExecutor.draining("ca_roots", Runnable::run);
    private final Map<Object, Watch.Listener<IndexedCARoots>> listeners = new LinkedHashMap<>();
    private @Nullable Upstream upstream;

    /**
     * @param source starts a loop of blocking queries, which may report the same roots repeatedly
     */
    public RootsWatch(Function<Watch.Listener<IndexedCARoots>, Watch> source) {
        this.source = source;
    }

    /** Reports the current roots and each change. Reports failures only until the first roots arrive. */
    public Watch watch(Watch.Listener<IndexedCARoots> listener) {
        Object id = new Object();
        mailbox.execute(() -> {
            listeners.put(id, listener);
            if (upstream == null) {
                upstream = new Upstream();
            } else if (upstream.roots != null) {
                listener.changed(upstream.roots);
            } else if (upstream.failure != null) {
                listener.failed(upstream.failure);
            }
        });
        return () -> mailbox.execute(() -> {
            listeners.remove(id);
            if (listeners.isEmpty() && upstream != null) {
                upstream.watch.close();
                upstream = null;
            }
        });
    }

    private final class Upstream implements Watch.Listener<IndexedCARoots> {

        private @Nullable IndexedCARoots roots;
        private @Nullable Throwable failure;
        private final Watch watch = source.apply(this);

        @Override
        public void changed(IndexedCARoots value) {
            mailbox.execute(() -> {
                if (equals(upstream) && (roots == null || !isSame(roots, value))) {
                    roots = value;
                    List.copyOf(listeners.values()).forEach(listener -> listener.changed(value));
                }
            });
        }

        @Override
        public void failed(Throwable cause) {
            mailbox.execute(() -> {
                if (equals(upstream) && roots == null) {
                    failure = cause;
                    List.copyOf(listeners.values()).forEach(listener -> listener.failed(cause));
                }
            });
        }
    }

    private static boolean isSame(IndexedCARoots a, IndexedCARoots b) {
        return a.activeRootId().equals(b.activeRootId())
                && a.trustDomain().equals(b.trustDomain())
                && a.all().equals(b.all());
    }
}
