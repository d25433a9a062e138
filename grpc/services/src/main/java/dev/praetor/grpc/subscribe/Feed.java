package dev.praetor.grpc.subscribe;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.task.Tasks;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.watch.QuerySubscriber;
import dev.praetor.server.watch.QuerySubscription;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.Indexed;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The instances of a service as seen with one set of permissions, shared by all subscribers so that each change is
 * computed and encoded once. A feed starts with its first subscriber and ends with its last, or when the whole state is
 * replaced. Thread-safe. The lock is not held during callbacks.
 */
final class Feed implements QuerySubscriber<InstanceSet> {

    private static final Status RESET =
            new Status(Code.ABORTED, "subscription closed by server, client must reset state and resubscribe");

    /**
     * Client agents reject messages above 8 MiB. For a larger batch, subscribers are reset and get a snapshot, which is
     * split into many messages.
     */
    private static final int MAX_BATCH_BYTES = 4 << 20;

    /** The snapshot's key in a result's cache of encodings. */
    private static final String SNAPSHOT = "subscribe.Event";

    private final Watches watches;
    private final Subject subject;
    private final Consumer<Feed> onEnd;

    @GuardedBy("this")
    private final Set<Subscriber> subscribers = new LinkedHashSet<>();

    @GuardedBy("this")
    private @Nullable QuerySubscription<InstanceSet> subscription;

    @GuardedBy("this")
    private boolean ended;

    /** The subscribers by event loop, or {@code null} if they have changed since the last delivery. */
    @GuardedBy("this")
    private @Nullable Map<Executor, List<Subscriber>> byLoop;

    private volatile @Nullable Latest latest;

    /** The latest result and the step that led to it. */
    private record Latest(RpcResponse<Indexed<InstanceSet>> response, Step step) {

        byte[] snapshot() {
            Indexed<InstanceSet> result = response.value();
            return response.encodings()
                    .get(
                            SNAPSHOT,
                            () -> EventWriter.snapshot(
                                    result.index(),
                                    result.value().instances(),
                                    result.value().threshold()));
        }
    }

    /**
     * @param onEnd called when the feed stops accepting subscribers
     */
    Feed(Watches watches, Subject subject, Consumer<Feed> onEnd) {
        this.watches = watches;
        this.subject = subject;
        this.onEnd = onEnd;
    }

    Subject subject() {
        return subject;
    }

    /** Adds a subscriber. Returns {@code false} if the feed has ended. */
    boolean add(Subscriber subscriber) {
        boolean first;
        synchronized (this) {
            if (ended) {
                return false;
            }
            first = subscribers.isEmpty();
            subscribers.add(subscriber);
            byLoop = null;
        }
        if (first) {
            startWatch();
        } else if (latest != null) {
            // Encoding the snapshot can be slow, and this may be an event loop thread.
            watches.onReadExecutor().whenDone(turn -> begin(subscriber, turn));
        }
        return true;
    }

    private void startWatch() {
        QuerySubscription<InstanceSet> started = watches.follow(subject.query(), subject.aclFilter(), this);
        boolean alreadyEnded;
        synchronized (this) {
            subscription = started;
            alreadyEnded = ended;
        }
        if (alreadyEnded) {
            started.close();
        }
    }

    private void begin(Subscriber subscriber, Outcome<Boolean> turn) {
        Latest current = latest;
        if (turn instanceof Outcome.Failure<Boolean>(Throwable cause)) {
            subscriber.end(RpcStatuses.of(cause));
        } else if (current != null) {
            subscriber.begin(current.snapshot(), current.step());
        }
    }

    void remove(Subscriber subscriber) {
        synchronized (this) {
            byLoop = null;
            if (!subscribers.remove(subscriber) || !subscribers.isEmpty()) {
                return;
            }
            ended = true;
        }
        end();
    }

    private void end() {
        QuerySubscription<InstanceSet> last;
        synchronized (this) {
            ended = true;
            last = subscription;
        }
        onEnd.accept(this);
        if (last != null) {
            last.close();
        }
    }

    private synchronized List<Subscriber> subscribers() {
        return List.copyOf(subscribers);
    }

    private void endAll(Status status) {
        subscribers().forEach(subscriber -> subscriber.end(status));
    }

    @Override
    public void changed(RpcResponse<Indexed<InstanceSet>> result) {
        Latest before = latest;
        if (before == null) {
            Latest first = new Latest(result, new Step());
            latest = first;
            byte[] snapshot = first.snapshot();
            subscribers().forEach(subscriber -> subscriber.begin(snapshot, first.step()));
            return;
        }
        InstanceSet known = before.response().value().value();
        InstanceSet current = result.value().value();
        List<Change> changes = Change.between(known.instances(), current.instances());
        if (changes.isEmpty() && known.threshold() != current.threshold()) {
            // Every event needs a payload that Consul agents understand, so an unchanged instance carries the
            // threshold.
            changes = List.of(new Change(current.instances().getFirst(), false));
        }
        if (changes.isEmpty()) {
            latest = new Latest(result, before.step());
            return;
        }
        byte[] events = EventWriter.changes(result.value().index(), changes, current.threshold());
        if (events.length > MAX_BATCH_BYTES) {
            latest = new Latest(result, new Step());
            endAll(RESET);
            return;
        }
        latest = new Latest(result, before.step().append(events));
        deliver();
    }

    /** Submits one task per event loop. */
    private void deliver() {
        subscribersByLoop().forEach((loop, group) -> loop.execute(() -> deliver(group)));
    }

    private static void deliver(List<Subscriber> group) {
        for (Subscriber subscriber : group) {
            try {
                subscriber.deliver();
            } catch (RuntimeException | Error failure) {
                Tasks.failed("stream_delivery", failure);
            }
        }
    }

    private synchronized Map<Executor, List<Subscriber>> subscribersByLoop() {
        if (byLoop == null) {
            byLoop = subscribers.stream().collect(Collectors.groupingBy(Subscriber::loop));
        }
        return byLoop;
    }

    @Override
    public void replaced() {
        end();
        endAll(RESET);
    }

    @Override
    public void failed(Throwable cause) {
        end();
        endAll(RpcStatuses.of(cause));
    }
}
