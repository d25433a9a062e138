package dev.praetor.server.endpoint.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.server.endpoint.query.StaggeredAttempts.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The order and timing with which a prepared query fails over. */
final class StaggeredAttemptsTest {

    private static final Duration DELAY = Duration.ofSeconds(2);

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final List<PendingReply<String>> attempts = new ArrayList<>();
    private final List<Integer> cancelled = new ArrayList<>();
    private final List<Result<String>> results = new ArrayList<>();

    private Reply<Result<String>> run(int count) {
        Reply<Result<String>> reply = new StaggeredAttempts<>(
                        count, this::attempt, value -> value.startsWith("found"), "local", timers, DELAY)
                .run();
        reply.whenDone(outcome -> results.add(((Outcome.Success<Result<String>>) outcome).value()));
        return reply;
    }

    private Reply<String> attempt(int position) {
        attempts.add(new PendingReply<>(() -> cancelled.add(position)));
        return attempts.getLast();
    }

    @Test
    void movesPastAHangingDatacenterAndCancelsIt() {
        run(3);
        timers.advance(DELAY.minusMillis(1));
        assertThat(attempts).hasSize(1);

        timers.advance(Duration.ofMillis(1));
        attempts.get(1).succeed("found in dc3");

        assertThat(results).containsExactly(new Result<>("found in dc3", 2));
        assertThat(cancelled).containsExactly(0);
        assertThat(timers.waiting()).isZero();
    }

    @Test
    void slowDatacenterStillWinsWhenLaterOnesHaveNothing() {
        run(2);
        timers.advance(DELAY);
        attempts.get(1).succeed("empty");
        assertThat(results).isEmpty();

        attempts.get(0).succeed("found in dc2");

        assertThat(results).containsExactly(new Result<>("found in dc2", 1));
    }

    @Test
    void returnsTheLastEmptyResponseInOrderWhenNothingIsFound() {
        run(3);
        timers.advance(DELAY);
        attempts.get(1).succeed("empty in dc3");
        attempts.get(2).fail(new IllegalStateException("No path to datacenter"));
        attempts.get(0).succeed("empty in dc2");

        assertThat(results).containsExactly(new Result<>("empty in dc3", 3));
    }

    @Test
    void returnsTheLocalResponseWithoutTargets() {
        run(0);

        assertThat(results).containsExactly(new Result<>("local", 0));
    }

    @Test
    void stopsWhenCancelled() {
        run(3).cancel();
        timers.advance(Duration.ofMinutes(1));

        assertThat(attempts).hasSize(1);
        assertThat(cancelled).containsExactly(0);
    }
}
