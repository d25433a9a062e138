package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.Seed;
import dev.praetor.rpc.NotLeaderException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ReadRoundsTest {

    private static final long SEED = Seed.VALUE;

    /** A logical clock that gives the start of each read and round a distinct time. */
    private long now;

    /** The start time of the latest round that confirmed leadership. */
    private long confirmedAt;

    private int responded;
    private final List<Round> rounds = new ArrayList<>();
    private final List<ManualLoop> loops = List.of(new ManualLoop(), new ManualLoop());
    private Executor caller = loops.getFirst();
    private final ReadRounds reads = new ReadRounds(this::startRound, () -> caller);

    private record Round(long began, PendingReply<Boolean> response) {}

    /** An event loop that runs tasks only when the test asks it to. */
    private static final class ManualLoop implements Executor {

        private final Queue<Runnable> tasks = new ArrayDeque<>();

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        void runAll() {
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                task.run();
            }
        }
    }

    private Reply<Boolean> startRound() {
        Round round = new Round(++now, new PendingReply<>());
        rounds.add(round);
        return round.response();
    }

    /** A read and its outcome. */
    private final class Read {

        private final long began = ++now;
        private final List<Outcome<Void>> outcomes = new ArrayList<>();

        Read() {
            reads.read().whenDone(outcomes::add);
        }
    }

    private void respond(boolean leads) {
        Round round = rounds.getLast();
        if (leads) {
            confirmedAt = round.began();
        }
        responded = rounds.size();
        round.response().succeed(leads);
    }

    @Test
    void readsDuringARoundShareTheNextRound() {
        Read first = new Read();
        Read second = new Read();
        Read third = new Read();
        assertThat(rounds).hasSize(1);
        respond(true);
        loops.getFirst().runAll();
        assertThat(first.outcomes).containsExactly(Outcome.done());
        assertThat(second.outcomes).isEmpty();
        assertThat(rounds).hasSize(2);
        respond(true);
        loops.getFirst().runAll();
        assertThat(second.outcomes).containsExactly(Outcome.done());
        assertThat(third.outcomes).containsExactly(Outcome.done());
        assertThat(rounds).hasSize(2);
    }

    @Test
    void failsReadsWhenTheMemberDoesNotLead() {
        Read read = new Read();
        respond(false);
        loops.getFirst().runAll();
        assertThat(read.outcomes)
                .singleElement()
                .isInstanceOfSatisfying(
                        Outcome.Failure.class,
                        failure -> assertThat(failure.cause()).isInstanceOf(NotLeaderException.class));
    }

    @Test
    void completesReadsAfterAnEventLoopStops() {
        caller = _ -> {
            throw new RejectedExecutionException();
        };
        Read first = new Read();
        Read second = new Read();
        respond(true);
        respond(true);
        assertThat(first.outcomes).containsExactly(Outcome.done());
        assertThat(second.outcomes).containsExactly(Outcome.done());
    }

    @Test
    void anExceptionFailsTheReadsOfItsRoundOnly() {
        AtomicInteger calls = new AtomicInteger();
        ReadRounds broken = new ReadRounds(
                () -> {
                    if (calls.getAndIncrement() == 0) {
                        throw new IllegalStateException("closing");
                    }
                    return Reply.of(true);
                },
                () -> Runnable::run);
        List<Outcome<Void>> outcomes = new ArrayList<>();
        broken.read().whenDone(outcomes::add);
        assertThat(outcomes).singleElement().isInstanceOf(Outcome.Failure.class);
        broken.read().whenDone(outcomes::add);
        assertThat(outcomes).last().isEqualTo(Outcome.done());
    }

    /** A read may succeed only after a round that started later has confirmed leadership. */
    @Test
    void neverConfirmsAReadWithAnEarlierRound() {
        SplittableRandom random = new SplittableRandom(SEED);
        List<Read> pending = new ArrayList<>();
        int confirmed = 0;
        for (int step = 0; step < 20_000; step++) {
            switch (random.nextInt(4)) {
                case 0, 1 -> {
                    caller = loops.get(random.nextInt(loops.size()));
                    pending.add(new Read());
                }
                case 2 -> {
                    if (responded < rounds.size()) {
                        respond(random.nextInt(4) > 0);
                    }
                }
                default -> loops.get(random.nextInt(loops.size())).runAll();
            }
            for (Read read : List.copyOf(pending)) {
                if (read.outcomes.equals(List.of(Outcome.done()))) {
                    assertThat(confirmedAt).as("seed %d, step %d", SEED, step).isGreaterThan(read.began);
                    confirmed++;
                }
            }
            pending.removeIf(read -> !read.outcomes.isEmpty());
        }
        assertThat(confirmed).as("seed %d", SEED).isGreaterThan(5_000);
    }
}
