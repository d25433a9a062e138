package dev.praetor.mesh.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.envoy.input.Input;
import dev.praetor.mesh.graph.Result;
import dev.praetor.protocol.RpcException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class InputWatchTest {

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final PendingReply<String> response = new PendingReply<>();
    private final List<Result<String>> results = new ArrayList<>();

    private void start(int patience) throws Exception {
        start(new InputQuery<>(_ -> response, null, Result::of, patience));
    }

    private void start(InputQuery<String, String> query) throws Exception {
        SharedTokens tokens =
                new SharedTokens(Grants.UNLIMITED.resolve("").await().audience(), Grants.UNLIMITED);
        InputWatch.start(
                new Input.Instances("api", "dc2", ""),
                query,
                results::add,
                new InputWatch.Context(Runnable::run, tokens, clock, timers, new Random(1)));
    }

    @Test
    void aSilentRemoteInputFailsAtItsDeadlineAndStillTakesALateResponse() throws Exception {
        start(InputQueries.NO_PATIENCE);
        timers.advance(InputWatch.REMOTE_DEADLINE.minusNanos(1));
        assertThat(results).isEmpty();
        timers.advance(Duration.ofNanos(1));
        assertThat(results)
                .singleElement()
                .isInstanceOfSatisfying(
                        Result.Unavailable.class,
                        failed -> assertThat(failed.reason().waiting()).isFalse());
        response.succeed("late");
        assertThat(results.getLast()).isEqualTo(Result.of("late"));
    }

    @Test
    void theDeadlineLeavesALoadedInputAlone() throws Exception {
        start(InputQueries.NO_PATIENCE);
        response.succeed("loaded");
        timers.advance(InputWatch.REMOTE_DEADLINE);
        assertThat(results).containsExactly(Result.of("loaded"));
    }

    @Test
    void takesALowerIndexOnlyFromTheLeader() throws Exception {
        List<String> sent = new ArrayList<>();
        List<PendingReply<String>> replies = new ArrayList<>();
        start(new InputQuery<>(
                options -> {
                    sent.add(options.requireConsistent() ? "leader" : "after " + options.minQueryIndex());
                    replies.add(new PendingReply<>());
                    return replies.getLast();
                },
                Long::parseLong,
                Result::of,
                InputQueries.SOME_PATIENCE));
        replies.getLast().succeed("29");
        replies.getLast().succeed("28");
        replies.getLast().fail(RpcException.received("No cluster leader"));
        timers.advance(Duration.ofSeconds(1));
        replies.getLast().succeed("6");
        replies.getLast().succeed("7");
        assertThat(results).containsExactly(Result.of("29"), Result.of("7"));
        assertThat(sent).startsWith("after 0", "after 29", "leader", "after 0", "leader");
    }

    @Test
    void pausesOnlyAfterFrequentIrrelevantChanges() throws Exception {
        List<PendingReply<String>> replies = new ArrayList<>();
        start(new InputQuery<>(
                _ -> {
                    replies.add(new PendingReply<>());
                    return replies.getLast();
                },
                Long::parseLong,
                _ -> Result.of("unchanged"),
                InputQueries.SOME_PATIENCE));
        replies.getLast().succeed("1");
        timers.advance(Duration.ofMinutes(1));

        replies.getLast().succeed("2");
        assertThat(replies).hasSize(3);
        replies.getLast().succeed("3");
        assertThat(replies).hasSize(3);
        timers.advance(Duration.ofMillis(50));
        assertThat(replies).hasSize(4);
    }

    @Test
    void aSlowLocalInputKeepsLoading() throws Exception {
        start(InputQueries.SOME_PATIENCE);
        timers.advance(Duration.ofMinutes(1));
        assertThat(results).isEmpty();
    }
}
