package dev.praetor.rpc.select;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The calls that wait for one server. A frozen or partitioned server keeps its connections open, so they would wait for
 * a timeout unless they are moved.
 *
 * <p>A moved call keeps its first attempt open, so a false alarm costs only a duplicate. That attempt can still succeed,
 * but it can no longer fail the call.
 *
 * <p>Thread-safe. The lock is not held while calling other code.
 */
public final class WaitingCalls {

    private final Executor executor;

    /** In the order in which they were sent. */
    @GuardedBy("this")
    private final SequencedSet<Entry<?>> prompt = new LinkedHashSet<>();

    @GuardedBy("this")
    private final SequencedSet<Entry<?>> parked = new LinkedHashSet<>();

    /** @param executor repeats or fails the calls */
    public WaitingCalls(Executor executor) {
        this.executor = executor;
    }

    /**
     * Returns the call's final reply.
     *
     * @param observer gets the outcome of the first attempt, even after a move
     */
    public <T> Reply<T> add(SentCall<T> call, long now, Consumer<Outcome<T>> observer) {
        Entry<T> entry = new Entry<>(call, now);
        synchronized (this) {
            (call.parked() ? parked : prompt).add(entry);
        }
        call.reply().whenDone(outcome -> {
            boolean onlyAttempt = remove(entry);
            observer.accept(outcome);
            if (onlyAttempt || outcome instanceof Outcome.Success<T>) {
                entry.finish(outcome);
            }
        });
        return entry.result;
    }

    private synchronized boolean remove(Entry<?> entry) {
        return (entry.call.parked() ? parked : prompt).remove(entry);
    }

    public synchronized boolean isEmpty() {
        return prompt.isEmpty() && parked.isEmpty();
    }

    /** Returns when the oldest call that is not parked was sent. */
    public synchronized OptionalLong oldestPrompt() {
        return prompt.isEmpty() ? OptionalLong.empty() : OptionalLong.of(prompt.getFirst().sentAt);
    }

    /** Starts every call over that may be repeated, the prompt ones first. */
    public void move() {
        forEach(take(true), Entry::repeat);
    }

    /** Returns the error for a call that must not be repeated, and whose server is gone. */
    public static CallFailedException outcomeUnknown(String role, ServerAddress server) {
        String message = " stopped responding; the request may or may not have been applied";
        return new CallFailedException(role + " at " + server.hostAndPort() + message, true, null);
    }

    /** Fails the calls that must not be repeated. The server may still apply them. */
    public void failUnrepeatable(CallFailedException error) {
        forEach(take(false), entry -> entry.finish(new Outcome.Failure<>(error)));
    }

    private synchronized List<Entry<?>> take(boolean repeatable) {
        List<Entry<?>> taken = new ArrayList<>(prompt);
        taken.addAll(parked);
        taken.removeIf(entry -> (entry.call.repeat() != null) != repeatable);
        for (Entry<?> entry : taken) {
            remove(entry);
        }
        return taken;
    }

    private void forEach(List<Entry<?>> entries, Consumer<Entry<?>> action) {
        if (!entries.isEmpty()) {
            executor.execute(() -> entries.forEach(entry -> Tasks.run("move_call", () -> action.accept(entry))));
        }
    }

    private final class Entry<T> {
        private final SentCall<T> call;
        private final long sentAt;
        private final PendingReply<T> result = new PendingReply<>(this::stop);
        private volatile Runnable cancelRepeat = () -> {};
        private volatile boolean stopped;

        Entry(SentCall<T> call, long sentAt) {
            this.call = call;
            this.sentAt = sentAt;
        }

        void repeat() {
            Supplier<Reply<T>> repeat = call.repeat();
            if (repeat == null || stopped) {
                return;
            }
            Reply<T> second = Reply.defer(repeat);
            second.whenDone(this::finish);
            cancelRepeat = second::cancel;
            if (stopped) {
                second.cancel();
            }
        }

        void finish(Outcome<T> outcome) {
            stop();
            result.complete(outcome);
        }

        private void stop() {
            stopped = true;
            remove(this);
            call.reply().cancel();
            cancelRepeat.run();
        }
    }
}
