package dev.praetor.server.recovery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.doctor.Finding;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Limits how often the servers are checked for callers without permissions, by reusing the result. Thread-safe. */
final class SharedLevel {

    private static final Duration MAX_AGE = Duration.ofSeconds(2);

    private final Clock clock;
    private final Supplier<Reply<List<Finding>>> check;

    @GuardedBy("this")
    private @Nullable CompletableFuture<String> level;

    @GuardedBy("this")
    private long startedNanos;

    SharedLevel(Clock clock, Supplier<Reply<List<Finding>>> check) {
        this.clock = clock;
        this.check = check;
    }

    /** Returns the worst level among the faults. Canceling the reply does not affect other callers. */
    Reply<String> get() {
        PendingReply<String> reply = new PendingReply<>(() -> {});
        var _ = current()
                .whenComplete((found, failure) -> reply.complete(
                        failure == null ? new Outcome.Success<>(found) : new Outcome.Failure<>(failure)));
        return reply;
    }

    private synchronized CompletableFuture<String> current() {
        if (level == null || (level.isDone() && clock.nanoTime() - startedNanos > MAX_AGE.toNanos())) {
            CompletableFuture<String> next = new CompletableFuture<>();
            level = next;
            startedNanos = clock.nanoTime();
            Reply.defer(check).map(SharedLevel::worst).whenDone(outcome -> {
                switch (outcome) {
                    case Outcome.Success<String>(String found) -> next.complete(found);
                    case Outcome.Failure<String>(Throwable cause) -> next.completeExceptionally(cause);
                }
            });
        }
        return level;
    }

    private static String worst(List<Finding> findings) {
        return findings.stream()
                .filter(Finding::isFault)
                .map(Finding::level)
                .max(Comparator.comparingInt(Finding::severity))
                .orElse("ok");
    }
}
