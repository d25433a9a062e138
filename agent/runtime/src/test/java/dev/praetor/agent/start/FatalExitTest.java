package dev.praetor.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.cluster.JoinExhaustedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FatalExitTest {

    private final CompletableFuture<ShutdownMode> shutdown = new CompletableFuture<>();
    private final List<Runnable> scheduled = new ArrayList<>();
    private final AtomicInteger halts = new AtomicInteger();
    private final FatalExit exit = new FatalExit(shutdown, scheduled::add, halts::incrementAndGet);

    @Test
    void exitsWithStatusThreeEvenIfTheShutdownHangs() {
        exit.fatal("cannot append to the Raft log", new IOException("No space left on device"));
        exit.fatal("cannot write the Raft term", null);

        assertThat(shutdown).isCompletedWithValue(ShutdownMode.now(3));
        assertThat(halts).hasValue(0);
        scheduled.forEach(Runnable::run);
        assertThat(halts).hasValue(1);
    }

    @Test
    void keepsStatusOneWhenJoinAttemptsAreExhausted() {
        exit.fatal("exhausted", new JoinExhaustedException("exhausted"));

        assertThat(shutdown).isCompletedWithValue(ShutdownMode.now(1));
    }

    @Test
    void keepsTheStatusOfAShutdownThatHasBegun() {
        shutdown.complete(ShutdownMode.leave());

        exit.fatal("cannot append to the Raft log", null);

        assertThat(shutdown).isCompletedWithValue(ShutdownMode.leave());
        assertThat(scheduled).isEmpty();
    }
}
