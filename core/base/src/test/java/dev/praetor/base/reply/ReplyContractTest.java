package dev.praetor.base.reply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules for failures and cancellation that every operator of {@link Reply} follows. */
class ReplyContractTest {

    enum Operator {
        MAP,
        PEEK,
        THEN,
        OTHERWISE,
        DEFER,
        WHENENDED
    }

    private final RuntimeException failure = new IllegalStateException("failed");
    private final List<Outcome<String>> outcomes = new ArrayList<>();
    private final List<String> canceled = new ArrayList<>();
    private final PendingReply<String> source = new PendingReply<>(() -> canceled.add("source"));
    private final PendingReply<String> next = new PendingReply<>(() -> canceled.add("next"));

    /** Applies an operator with a function that changes nothing. */
    private Reply<String> identity(Operator operator) {
        return switch (operator) {
            case MAP -> source.map(value -> value);
            case PEEK -> source.peek(_ -> {});
            case WHENENDED -> source.whenEnded(() -> {});
            case THEN -> source.then(Reply::of);
            case OTHERWISE -> source.otherwise(Reply::failed);
            case DEFER -> Reply.defer(() -> source);
        };
    }

    private Reply<String> continuing(Operator operator, Supplier<Reply<String>> function) {
        return switch (operator) {
            case MAP -> source.map(_ -> String.valueOf(function.get()));
            case THEN -> source.then(_ -> function.get());
            case OTHERWISE -> source.otherwise(_ -> function.get());
            case DEFER -> Reply.defer(function);
            case PEEK, WHENENDED -> throw new IllegalArgumentException("an observer neither throws nor continues");
        };
    }

    private void runFunction(Operator operator, Reply<String> result) {
        result.whenDone(outcomes::add);
        if (operator == Operator.OTHERWISE) {
            source.fail(new IOException("first"));
        } else {
            source.succeed("first");
        }
    }

    @Test
    void coversEveryOperator() {
        assertThat(Stream.of(Reply.class.getMethods())
                        .filter(method -> method.getReturnType() == Reply.class)
                        .map(method -> method.getName().toUpperCase(Locale.ROOT))
                        .filter(name -> !Set.of("OF", "DONE", "FAILED", "BY").contains(name)))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Operator.values()).map(Operator::name).toList());
    }

    @ParameterizedTest
    @EnumSource
    void deliversAValueOnce(Operator operator) {
        Reply<String> result = identity(operator);
        result.whenDone(outcomes::add);
        source.succeed("value");
        result.cancel();
        assertThat(outcomes).containsExactly(new Outcome.Success<>("value"));
        assertThat(canceled).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void deliversAnEarlierFailure(Operator operator) {
        source.fail(failure);
        identity(operator).whenDone(outcomes::add);
        assertThat(outcomes).containsExactly(new Outcome.Failure<>(failure));
    }

    @ParameterizedTest
    @EnumSource
    void cancelsItsSourceOnce(Operator operator) {
        Reply<String> result = identity(operator);
        result.whenDone(outcomes::add);
        result.cancel();
        result.cancel();
        source.succeed("late");
        assertThat(canceled).containsExactly("source");
        assertThat(outcomes).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            names = {"PEEK", "WHENENDED"},
            mode = EnumSource.Mode.EXCLUDE)
    void failsIfItsFunctionThrows(Operator operator) {
        runFunction(operator, continuing(operator, () -> {
            throw failure;
        }));
        assertThat(outcomes).containsExactly(new Outcome.Failure<>(failure));
    }

    @ParameterizedTest
    @EnumSource(names = {"THEN", "OTHERWISE", "DEFER"})
    void cancelsItsContinuation(Operator operator) {
        Reply<String> result = continuing(operator, () -> next);
        runFunction(operator, result);
        result.cancel();
        next.succeed("late");
        assertThat(canceled).containsExactly("next");
        assertThat(outcomes).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"THEN", "OTHERWISE", "DEFER"})
    void cancelsAContinuationThatIsStillStarting(Operator operator) {
        List<Reply<String>> result = new ArrayList<>();
        result.add(continuing(operator, () -> {
            result.getFirst().cancel();
            return next;
        }));
        runFunction(operator, result.getFirst());
        assertThat(canceled).containsExactly("next");
        assertThat(outcomes).isEmpty();
    }

    @Test
    void otherwiseRunsWithoutAConsumer() {
        List<Throwable> seen = new ArrayList<>();
        source.otherwise(cause -> {
            seen.add(cause);
            return next;
        });
        source.fail(failure);
        assertThat(seen).containsExactly(failure);
    }

    @ParameterizedTest
    @EnumSource
    void awaitReturnsAValueFromAnotherThread(Operator operator) throws Exception {
        Thread.startVirtualThread(() -> source.succeed("value"));
        assertThat(identity(operator).await()).isEqualTo("value");
    }

    @Test
    void awaitKeepsTheMessageAndCauseOfAFailure() {
        source.fail(failure);
        assertThatThrownBy(source::await)
                .isInstanceOf(IOException.class)
                .hasMessage("failed")
                .hasCause(failure);
    }

    @ParameterizedTest
    @EnumSource
    void anInterruptCancelsTheAwaitedReply(Operator operator) {
        Reply<String> result = identity(operator);
        Thread.currentThread().interrupt();
        assertThatThrownBy(result::await).isInstanceOf(InterruptedException.class);
        assertThat(canceled).containsExactly("source");
    }
}
