package dev.praetor.server.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.praetor.base.Bytes;
import dev.praetor.base.memory.HeapLedger;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.consensus.DiskHealth;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.TestServer;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.GetKey;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Explores thread interleavings in the watch engine with Lincheck's model checker, which cannot run AssertJ.
 *
 * <p>Lincheck reports a hang if one run takes 30 seconds, including the instrumentation of classes, and that limit cannot
 * be raised. So this test needs the machine to itself: {@code .ci/soak interleavings} runs it alone.
 */
@Tag("slow")
@EnabledIfSystemProperty(named = "praetor.interleavings", matches = "\\d+")
class WatchInterleavingTest {

    /** 400 are enough to find a wake-up that is lost during registration; 100 are not. */
    private static final int INTERLEAVINGS = Integer.getInteger("praetor.interleavings");

    private static final Bytes KEY = Bytes.of("k");

    private record Commit(StateSnapshot state, ChangeSet changes) {}

    private final StateMachine machine = new StateMachine();
    private final Commit first = write(1);
    private final Commit second = write(2);
    private final long before = first.state().index();
    private final long after = second.state().index();

    @Test
    void queryThatRacesWithAWriteIsWoken() {
        explore(server -> {
            race(() -> server.read(before), () -> server.commit(second));
            server.assertResponses(after);
        });
    }

    @Test
    void queryThatRacesWithTheEvictionOfItsViewIsWoken() {
        explore(server -> {
            server.read(before).cancel();
            server.sweep();
            race(() -> server.read(before), server::sweep);
            server.commit(second);
            server.assertResponses(after);
        });
    }

    @Test
    void queryThatRacesWithAStepDownIsReleased() {
        explore(server -> {
            race(() -> server.read(before), server::stepDown);
            server.assertResponses(before);
        });
    }

    @Test
    void timeoutThatRacesWithAWriteRespondsOnce() {
        explore(server -> {
            server.read(before);
            server.sweep();
            race(server::sweep, () -> server.commit(second));
            assertEquals(1, server.responses.size());
            server.assertNothingLeaks();
        });
    }

    @Test
    void cachedResultIsNeverOlderThanThePublishedState() {
        explore(server -> {
            server.read(before).cancel();
            race(() -> server.commit(second), () -> {
                server.seenIndex = server.snapshot().index();
                server.read(0);
            });
            assertTrue(server.responses.remove() >= server.seenIndex);
        });
    }

    private Commit write(long index) {
        var entry = new DirEntryBuilder().key(KEY).value(Bytes.of("v" + index)).build();
        Command command = new Command(MessageType.KVS, new KVSRequest("", "set", entry, TestServer.NO_TOKEN));
        ChangeSet changes = machine.apply(index, command).changes();
        return new Commit(machine.snapshot(), changes);
    }

    private void explore(Consumer<Server> scenario) {
        // Lincheck needs repeatable runs, so finish class loading and other lazy setup first.
        scenario.accept(new Server(first.state()));
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> scenario.accept(new Server(first.state())));
    }

    private static void race(Runnable one, Runnable other) {
        Thread thread = new Thread(other);
        thread.start();
        one.run();
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** A watch engine whose state, leadership and timers the test controls. Tasks run on the calling thread. */
    private static final class Server extends ForwardingConsensus {

        private static final Duration SWEEP = Duration.ofMinutes(4);

        /** The index of each response. */
        final Queue<Long> responses = new ConcurrentLinkedQueue<>();

        private final ManualClock clock = new ManualClock();
        private final ManualTimers timers = new ManualTimers(clock);
        private final Watches watches;
        private volatile StateSnapshot state;
        private volatile boolean leading = true;
        volatile long seenIndex;

        Server(StateSnapshot initial) {
            super(null);
            state = initial;
            WatchSettings settings = new WatchSettings(WatchSettings.DEFAULT.queryTimes(), 1024, 4, SWEEP);
            // The process's ledger changes with every run and garbage collection, so runs would not be repeatable.
            HeapLedger heap = new HeapLedger(1L << 30, Runnable::run);
            watches = new Watches(clock, timers, Runnable::run, Runnable::run, settings, new Random(1), heap);
            watches.attach(this);
        }

        Reply<?> read(long index) {
            Reply<RpcResponse<Long>> reply =
                    watches.read(Read.row(new GetKey(KEY), (_, meta) -> meta.index()), TestServer.blocking(index));
            reply.whenDone(outcome -> {
                if (outcome instanceof Outcome.Success<RpcResponse<Long>>(RpcResponse<Long> response)) {
                    responses.add(response.value());
                }
            });
            return reply;
        }

        void commit(Commit commit) {
            state = commit.state();
            watches.committed(commit.state(), commit.changes());
        }

        void stepDown() {
            leading = false;
            watches.stepDown();
        }

        /** A query times out between the first and the second sweep after it starts. */
        void sweep() {
            timers.advance(SWEEP);
        }

        void assertResponses(Long... indexes) {
            assertEquals(List.of(indexes), new ArrayList<>(responses));
        }

        void assertNothingLeaks() {
            sweep();
            sweep();
            assertEquals(0, watches.metrics().subscriptions());
        }

        @Override
        public StateSnapshot snapshot() {
            return state;
        }

        @Override
        public DiskHealth disk() {
            return DiskHealth.IN_MEMORY;
        }

        @Override
        public Leadership leadership() {
            return new Leadership(1, "leader", leading);
        }

        @Override
        public long lastContactMillis() {
            return 0;
        }

        @Override
        public boolean mustConfirm(QueryOptions options) {
            return false;
        }
    }
}
