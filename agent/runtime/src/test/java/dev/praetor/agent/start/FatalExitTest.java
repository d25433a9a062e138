package dev.praetor.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.cluster.JoinExhaustedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FatalExitTest {

    private final CompletableFuture<ShutdownMode> shutdown = new CompletableFuture<>();
    private final List<Runnable> scheduled = new ArrayList<>();
    private final List<String> halts = new ArrayList<>();
    private final FatalExit exit = new FatalExit(shutdown, scheduled::add, halts::add);

    @Test
    void namesTheRootCauseOnce() {
        IOException write = new IOException("cannot write state", new IOException("No space left on device"));
        exit.fatal("snapshot failed: cannot write state", new UncheckedIOException(write));
        assertThat(shutdown)
                .isCompletedWithValue(
                        ShutdownMode.failed(3, "snapshot failed: cannot write state: No space left on device"));
    }

    @Test
    void exitsWithStatusThreeEvenIfTheShutdownHangs() {
        exit.fatal("cannot append to the Raft log", new IOException("No space left on device"));
        exit.fatal("cannot write the Raft term", null);

        String reason = "cannot append to the Raft log: No space left on device";
        assertThat(shutdown).isCompletedWithValue(ShutdownMode.failed(3, reason));
        assertThat(halts).isEmpty();
        scheduled.forEach(Runnable::run);
        assertThat(halts).containsExactly(reason);
    }

    @Test
    void keepsStatusOneWhenJoinAttemptsAreExhausted() {
        exit.fatal("exhausted", new JoinExhaustedException("exhausted"));

        assertThat(shutdown).isCompletedWithValue(ShutdownMode.failed(1, "exhausted"));
    }

    @Test
    void keepsTheStatusOfAShutdownThatHasBegun() {
        shutdown.complete(ShutdownMode.leave());

        exit.fatal("cannot append to the Raft log", null);

        assertThat(shutdown).isCompletedWithValue(ShutdownMode.leave());
        assertThat(scheduled).isEmpty();
    }
}
