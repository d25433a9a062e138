package dev.praetor.grpc.subscribe;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.task.Tasks;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.watch.QuerySubscriber;
import dev.praetor.server.watch.QuerySubscription;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.Indexed;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The instances of a service as seen with one set of permissions, shared by all subscribers so that each change is
 * computed and encoded once. A feed starts with its first subscriber and ends with its last, or when the whole state is
 * replaced. Thread-safe; {@code this} guards the subscribers and is not held during callbacks.
 */
final class Feed implements QuerySubscriber<List<CheckServiceNode>> {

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
    private final Set<Subscriber> subscribers = new LinkedHashSet<>();
    private @Nullable QuerySubscription<List<CheckServiceNode>> following;
    private boolean ended;
    private volatile @Nullable Newest newest;

    /** The latest result and the step that led to it. */
    private record Newest(RpcResponse<Indexed<List<CheckServiceNode>>> answer, Step step) {

        byte[] snapshot() {
            Indexed<List<CheckServiceNode>> result = answer.value();
            return answer.encodings().get(SNAPSHOT, () -> EventWriter.snapshot(result.index(), result.value()));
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
        }
        if (first) {
            follow();
        } else if (newest != null) {
            // Encoding the snapshot can be slow, and this may be an event loop thread.
            watches.turn().whenDone(turn -> begin(subscriber, turn));
        }
        return true;
    }

    private void follow() {
        QuerySubscription<List<CheckServiceNode>> begun = watches.follow(subject.query(), subject.sight(), this);
        boolean unwanted;
        synchronized (this) {
            following = begun;
            unwanted = ended;
        }
        if (unwanted) {
            begun.close();
        }
    }

    private void begin(Subscriber subscriber, Outcome<Boolean> turn) {
        Newest now = newest;
        if (turn instanceof Outcome.Failure<Boolean>(Throwable cause)) {
            subscriber.end(RpcStatuses.of(cause));
        } else if (now != null) {
            subscriber.begin(now.snapshot(), now.step());
        }
    }

    void remove(Subscriber subscriber) {
        synchronized (this) {
            if (!subscribers.remove(subscriber) || !subscribers.isEmpty()) {
                return;
            }
            ended = true;
        }
        end();
    }

    private void end() {
        QuerySubscription<List<CheckServiceNode>> last;
        synchronized (this) {
            ended = true;
            last = following;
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
    public void changed(RpcResponse<Indexed<List<CheckServiceNode>>> result) {
        Newest before = newest;
        if (before == null) {
            Newest first = new Newest(result, new Step());
            newest = first;
            byte[] snapshot = first.snapshot();
            subscribers().forEach(subscriber -> subscriber.begin(snapshot, first.step()));
            return;
        }
        List<Change> changes =
                Change.between(before.answer().value().value(), result.value().value());
        if (changes.isEmpty()) {
            newest = new Newest(result, before.step());
            return;
        }
        byte[] events = EventWriter.changes(result.value().index(), changes);
        if (events.length > MAX_BATCH_BYTES) {
            newest = new Newest(result, new Step());
            endAll(RESET);
            return;
        }
        newest = new Newest(result, before.step().then(events));
        deliver();
    }

    /** Submits one task per event loop. */
    private void deliver() {
        subscribers().stream()
                .collect(Collectors.groupingBy(Subscriber::loop))
                .forEach((Executor loop, List<Subscriber> group) -> loop.execute(
                        () -> group.forEach(subscriber -> Tasks.run("stream_delivery", subscriber::deliver))));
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
