package dev.praetor.base.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ReplyTest {

    private static List<String> outcome(Reply<String> reply) {
        List<String> outcomes = new ArrayList<>();
        reply.whenDone(outcome -> outcomes.add(
                switch (outcome) {
                    case Outcome.Success<String>(String value) -> value;
                    case Outcome.Failure<String>(Throwable cause) -> "failed: " + cause.getMessage();
                }));
        return outcomes;
    }

    @Test
    void otherwiseAppliesOnlyToFailures() {
        assertThat(outcome(Reply.of("a").otherwise(cause -> Reply.of("b")))).containsExactly("a");
        assertThat(outcome(Reply.<String>failed(new IllegalStateException("x"))
                        .otherwise(cause -> Reply.of("not " + cause.getMessage()))))
                .containsExactly("not x");
        assertThat(outcome(Reply.<String>failed(new IllegalStateException("x")).otherwise(Reply::failed)))
                .containsExactly("failed: x");
    }

    @Test
    void completesWithTheTasksResultOrFailure() {
        assertThat(outcome(Reply.by(Runnable::run, () -> "a"))).containsExactly("a");
        assertThat(outcome(Reply.by(Runnable::run, () -> {
                    throw new IOException("x");
                })))
                .containsExactly("failed: x");
    }

    @Test
    void releasesResourcesOnCancel() {
        AtomicInteger cancelled = new AtomicInteger();
        PendingReply<String> first = new PendingReply<>(cancelled::incrementAndGet);
        Reply<String> chained = first.otherwise(cause -> Reply.of("b"));
        List<String> outcomes = outcome(chained);
        chained.cancel();
        first.fail(new IllegalStateException("late"));
        assertThat(cancelled).hasValue(1);
        assertThat(outcomes).isEmpty();
    }

    @Test
    void handOffRunsItsConsumerOnTheExecutorEvenIfThatIsFaster() {
        ScopedValue<String> thread = ScopedValue.newInstance();
        List<Outcome<String>> seen = new ArrayList<>();

        new HandOff(ScopedValue.where(thread, "worker")::run, IllegalStateException::new)
                .map(_ -> thread.orElse("caller"))
                .whenDone(seen::add);

        assertThat(seen).containsExactly(new Outcome.Success<>("worker"));
    }
}
