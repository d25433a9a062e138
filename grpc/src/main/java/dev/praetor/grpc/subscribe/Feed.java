package dev.praetor.grpc.subscribe;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.task.Tasks;
import dev.praetor.grpc.Refusals;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.server.route.Answer;
import dev.praetor.server.watch.Follower;
import dev.praetor.server.watch.Following;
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
 * The instances of a service as one set of rights sees them, for all who follow them: each change is found and encoded once. It begins with the first subscriber and
 * ends with the last one, or when the whole state is replaced. Any thread; this object's lock guards the subscribers and is not held while others' code runs.
 */
final class Feed implements Follower<List<CheckServiceNode>> {

    private static final Status RESET =
            new Status(Code.ABORTED, "subscription closed by server, client must reset state and resubscribe");

    /** Client agents take no message above 8 MiB. Whoever is to hear of more changes at once gets a snapshot, which is many messages. */
    private static final int LARGEST_BATCH = 4 << 20;

    /** The form of the snapshot among the encoded ones of a result. */
    private static final String SNAPSHOT = "subscribe.Event";

    private final Watches watches;
    private final Subject subject;
    private final Consumer<Feed> onEnd;
    private final Set<Subscriber> subscribers = new LinkedHashSet<>();
    private @Nullable Following<List<CheckServiceNode>> following;
    private boolean ended;
    private volatile @Nullable Newest newest;

    /** A result, and the step that led to it. */
    private record Newest(Answer<Indexed<List<CheckServiceNode>>> answer, Step step) {

        byte[] snapshot() {
            Indexed<List<CheckServiceNode>> result = answer.value();
            return answer.encodings().get(SNAPSHOT, () -> EventForm.snapshot(result.index(), result.value()));
        }
    }

    /** @param onEnd is told when it takes no subscribers any more */
    Feed(Watches watches, Subject subject, Consumer<Feed> onEnd) {
        this.watches = watches;
        this.subject = subject;
        this.onEnd = onEnd;
    }

    Subject subject() {
        return subject;
    }

    /** Takes a subscriber; {@code false} when this has ended. */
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
            // A snapshot that is not encoded yet may be long, and this may be an event loop.
            watches.turn().whenDone(turn -> begin(subscriber, turn));
        }
        return true;
    }

    private void follow() {
        Following<List<CheckServiceNode>> begun = watches.follow(subject.query(), subject.sight(), this);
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
            subscriber.end(Refusals.of(cause));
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
        Following<List<CheckServiceNode>> last;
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
    public void changed(Answer<Indexed<List<CheckServiceNode>>> result) {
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
        byte[] events = EventForm.changes(result.value().index(), changes);
        if (events.length > LARGEST_BATCH) {
            newest = new Newest(result, new Step());
            endAll(RESET);
            return;
        }
        newest = new Newest(result, before.step().then(events));
        deliver();
    }

    /** One task for each event loop. */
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
        endAll(Refusals.of(cause));
    }
}
