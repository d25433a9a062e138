package dev.praetor.grpc.subscribe;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.task.Tasks;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.watch.QuerySubscriber;
import dev.praetor.server.watch.QuerySubscription;
import dev.praetor.server.watch.ViewRule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.Indexed;
import dev.praetor.state.interest.Query;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The instances of a service, shared by all of its subscribers so that each change is computed once. A feed starts with
 * its first subscriber and ends with its last, or when the whole state is replaced.
 *
 * <p>The feed watches the unfiltered result, and applies each subscriber's ACL filter to the snapshot and the changes. A
 * watch per set of permissions would be simpler, but where every agent has its own token, that means a watch, a
 * comparison of all instances and an encoding for every stream.
 *
 * <p>Thread-safe. The lock is not held during callbacks.
 */
final class Feed implements QuerySubscriber<InstanceSet> {

    /** The size in bytes of a feed with its watch, for a short name and without instances. */
    static final int EMPTY_BYTES = 2048;

    /** What a result adds for each instance, in bytes. The rows themselves belong to the state. */
    private static final int INSTANCE_BYTES = 96;

    /** The key of the unfiltered snapshot in a result's cache of encodings. */
    private static final String SNAPSHOT = "subscribe.Event";

    /** A filtered snapshot with fewer instances is not worth caching. */
    private static final int MIN_CACHED_INSTANCES = 16;

    private final Watches watches;
    private final Query<InstanceSet> query;
    private final HeapPool memory;
    private final Consumer<Feed> onEnd;

    @GuardedBy("this")
    private long reserved;

    @GuardedBy("this")
    private int countedInstances;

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

    /** The key of a filtered snapshot, which names the positions of its instances in the result. */
    private record FilteredSnapshot(BitSet positions) {

        @SuppressWarnings("ReferenceEquality") // A filter keeps the same objects.
        static FilteredSnapshot of(List<CheckServiceNode> all, List<CheckServiceNode> visible) {
            BitSet positions = new BitSet();
            int found = 0;
            for (int position = 0; found < visible.size(); position++) {
                if (all.get(position) == visible.get(found)) {
                    positions.set(position);
                    found++;
                }
            }
            return new FilteredSnapshot(positions);
        }
    }

    /** The latest result, and the step from which its changes follow. */
    private record Latest(RpcResponse<Indexed<InstanceSet>> response, Step step) {

        void begin(Subscriber subscriber) {
            subscriber.begin(snapshot(subscriber.visibility()), step);
        }

        private byte[] snapshot(Visibility visibility) {
            InstanceSet all = response.value().value();
            InstanceSet visible = all.with(visibility.keep(all.instances()));
            Supplier<byte[]> encoder =
                    () -> EventWriter.snapshot(response.value().index(), visible.instances(), visible.threshold());
            if (visible.instances().size() == all.instances().size()) {
                return response.encodings().get(SNAPSHOT, encoder);
            }
            return visible.instances().size() < MIN_CACHED_INSTANCES
                    ? encoder.get()
                    : response.encodings().get(FilteredSnapshot.of(all.instances(), visible.instances()), encoder);
        }
    }

    /**
     * @param reserved the bytes that the caller has reserved in {@code memory}; the feed releases them when it ends
     * @param onEnd called when the feed stops accepting subscribers
     */
    Feed(Watches watches, Query<InstanceSet> query, HeapPool memory, long reserved, Consumer<Feed> onEnd) {
        this.watches = watches;
        this.query = query;
        this.memory = memory;
        this.reserved = reserved;
        this.onEnd = onEnd;
    }

    Query<InstanceSet> query() {
        return query;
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
        QuerySubscription<InstanceSet> started = watches.follow(query, new ViewRule.Everything<>(), this);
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
            current.begin(subscriber);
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
            memory.release(reserved);
            reserved = 0;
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
        InstanceSet current = result.value().value();
        count(current.instances().size());
        Latest before = latest;
        if (before == null) {
            Latest first = new Latest(result, new Step());
            latest = first;
            subscribers().forEach(first::begin);
            return;
        }
        Update update =
                new Update(result.value().index(), before.response().value().value(), current);
        if (update.isEmpty()) {
            latest = new Latest(result, before.step());
            return;
        }
        // Filter and encode here, because the event loops also serve RPCs.
        subscribersByLoop()
                .values()
                .forEach(group -> group.forEach(subscriber -> update.eventsFor(subscriber.visibility())));
        latest = new Latest(result, before.step().append(update));
        subscribersByLoop().forEach((loop, group) -> loop.execute(() -> deliver(group)));
    }

    /** A result is counted even past the limit, because it exists already. New feeds are then rejected. */
    private synchronized void count(int instances) {
        if (!ended) {
            long growth = (long) (instances - countedInstances) * INSTANCE_BYTES;
            countedInstances = instances;
            reserved += growth;
            memory.add(growth);
        }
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
        endAll(Subscriber.RESET);
    }

    @Override
    public void failed(Throwable cause) {
        end();
        endAll(RpcStatuses.of(cause));
    }
}
