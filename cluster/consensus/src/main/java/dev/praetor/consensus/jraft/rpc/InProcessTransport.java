package dev.praetor.consensus.jraft.rpc;

import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Carries messages between members in one JVM, on two threads per receiver: one for data and one for control messages.
 * Used by a standalone server and by tests, which can simulate partitions.
 */
public final class InProcessTransport implements RaftTransport {

    private final Timers timers;
    private final Map<String, Inbox> inboxes = new ConcurrentHashMap<>();
    private final Set<String> isolated = ConcurrentHashMap.newKeySet();

    /**
     * @param timers runs the request timeouts
     */
    public InProcessTransport(Timers timers) {
        this.timers = timers;
    }

    private record Inbox(
            ClusterIdentity identity, Handler handler, ScheduledExecutorService data, ExecutorService control) {

        void stop() {
            data.shutdown();
            control.shutdown();
        }
    }

    /** Partitions a member from all others, dropping its messages. */
    public void isolate(String memberId) {
        isolated.add(memberId);
    }

    /** Undoes every {@link #isolate}. */
    public void heal() {
        isolated.clear();
    }

    @Override
    public Registration serve(String memberId, ClusterIdentity identity, Handler handler) {
        Inbox inbox = new Inbox(identity, handler, lane(memberId, "data"), lane(memberId, "control"));
        inboxes.put(memberId, inbox);
        return new Registration() {
            @Override
            public void close() {
                if (inboxes.remove(memberId, inbox)) {
                    inbox.stop();
                }
            }

            @Override
            public ScheduledExecutorService dataExecutor() {
                return inbox.data();
            }
        };
    }

    private static ScheduledExecutorService lane(String memberId, String name) {
        return Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "raft-" + name + "-" + memberId);
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    public void send(
            String from, String to, RaftMessage kind, byte[] request, Duration timeout, ResponseCallback answer) {
        AtomicBoolean completed = new AtomicBoolean();
        Timers.Timeout expiry = timers.schedule(timeout, () -> {
            if (completed.compareAndSet(false, true)) {
                answer.failed("no response from " + to + " within " + timeout, true);
            }
        });
        Consumer<byte[]> receive = response -> {
            if (canReach(to, from) && completed.compareAndSet(false, true)) {
                expiry.cancel();
                answer.received(response);
            }
        };
        Inbox inbox = inboxes.get(to);
        if (inbox == null || !canReach(from, to) || !sameCluster(from, inbox)) {
            reject(completed, expiry, answer, to);
            return;
        }
        try {
            (kind.control() ? inbox.control() : inbox.data())
                    .execute(() -> inbox.handler().handle(from, kind, request, receive));
        } catch (RejectedExecutionException stopped) {
            reject(completed, expiry, answer, to);
        }
    }

    private boolean sameCluster(String from, Inbox to) {
        Inbox sender = inboxes.get(from);
        if (sender == null) {
            return false;
        }
        sender.identity().observe(to.identity().claim());
        return to.identity().accepts(sender.identity().claim())
                && sender.identity().accepts(to.identity().claim());
    }

    private static void reject(AtomicBoolean completed, Timers.Timeout expiry, ResponseCallback response, String to) {
        if (completed.compareAndSet(false, true)) {
            expiry.cancel();
            response.failed("cannot reach " + to, false);
        }
    }

    private boolean canReach(String from, String to) {
        return !isolated.contains(from) && !isolated.contains(to);
    }

    @Override
    public boolean connected(String from, String to) {
        return inboxes.containsKey(to) && canReach(from, to);
    }

    @Override
    public void disconnect(String from, String to) {
        // There are no connections.
    }
}
