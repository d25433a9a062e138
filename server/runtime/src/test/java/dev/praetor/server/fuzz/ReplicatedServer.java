package dev.praetor.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.consensus.CommandCodec;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.local.LocalCluster;
import dev.praetor.consensus.local.LocalConsensus;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.protocol.settings.HistorySettings;
import dev.praetor.server.ServerExtensions;
import dev.praetor.server.ServerNode;
import dev.praetor.server.TestServer;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.members.ServerRule;
import dev.praetor.server.members.ServerTags;
import dev.praetor.server.module.LogObserver;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.state.Applied;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.snapshot.InternalSnapshot;
import dev.praetor.state.snapshot.RestoreSteps;
import dev.praetor.state.snapshot.StateHasher;
import dev.praetor.state.snapshot.StateStreamWriter;
import dev.praetor.state.table.Table;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * A leader with ACLs, and a follower that receives each of its commands as an encoded log entry. The follower's state
 * machine rethrows errors that the leader's only reports. Not thread-safe.
 */
final class ReplicatedServer implements AutoCloseable {

    final ServerNode leader;

    /** The types of the commands that changed something. */
    final Set<CommandType> effective = new HashSet<>();

    private final ManualTimers timers;
    private final StateMachine follower = new StateMachine();
    private final Queue<Entry> log = new ArrayDeque<>();

    /** All of the server's tasks, run by the test thread. Auth methods are validated on other threads. */
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    private record Entry(Command command, StateSnapshot after) {}

    ReplicatedServer() {
        ManualClock clock = new ManualClock();
        timers = new ManualTimers(clock);
        Executor executor = tasks::add;
        ServerSettings settings = settings();
        LocalCluster cluster = new LocalCluster(
                List.of(new Member(settings.nodeId(), settings.serverAddress(), true)),
                clock,
                timers,
                Duration.ofSeconds(1));
        ServerTools tools = new ServerTools(
                clock,
                timers,
                executor,
                executor,
                executor,
                executor,
                new Random(1),
                ServerTags.standalone(settings),
                ServerRule.ALL,
                LogObserver.NONE,
                LeaderObserver.NONE,
                null,
                new ExpiryClock(clock));
        leader = ServerNode.start(
                settings,
                tools,
                (machine, listener) -> {
                    follower.restore(machine.snapshot());
                    return LocalConsensus.start(
                            settings.nodeId(), cluster, machine, recording(machine, listener), executor);
                },
                ServerExtensions.NONE);
        leader.agentless().configure(TestServer.agentApi(100));
        advance(Duration.ZERO);
    }

    /** Advances the clock and runs the work that becomes due. */
    void advance(Duration time) {
        timers.advance(time);
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    /** Runs the server until a reply is complete. */
    <T> Outcome<T> await(Reply<T> reply) throws InterruptedException {
        List<Outcome<T>> outcomes = new ArrayList<>();
        reply.whenDone(outcome -> tasks.add(() -> outcomes.add(outcome)));
        while (outcomes.isEmpty()) {
            Objects.requireNonNull(tasks.poll(1, TimeUnit.MINUTES), "the reply never completed")
                    .run();
        }
        return outcomes.getFirst();
    }

    private static ServerSettings settings() {
        ServerSettings base = TestServer.settings();
        return new ServerSettings(
                base.datacenter(),
                base.primary(),
                base.nodeName(),
                base.nodeId(),
                base.address(),
                base.serverPort(),
                base.grpcPort(),
                base.grpcTlsPort(),
                base.version(),
                null,
                true,
                0,
                1,
                base.snapshots(),
                base.autopilot(),
                new AclSettings(
                        true,
                        false,
                        "extend-cache",
                        false,
                        Generators.ROOT,
                        UnaryOperator.identity(),
                        Duration.ofMinutes(1)),
                base.timings(),
                base.watches(),
                List.of(),
                ConnectSettings.DEFAULT,
                HistorySettings.IN_MEMORY);
    }

    private CommitListener recording(StateMachine machine, CommitListener listener) {
        return new CommitListener() {
            @Override
            public void applied(Command command, long waitedNanos, long tookNanos) {
                log.add(new Entry(command, machine.snapshot()));
                listener.applied(command, waitedNanos, tookNanos);
            }

            @Override
            public void committed(StateSnapshot snapshot, ChangeSet changes) {
                listener.committed(snapshot, changes);
            }

            @Override
            public void replaced(StateSnapshot snapshot) {
                listener.replaced(snapshot);
            }
        };
    }

    /** Applies the new log entries to the follower and checks that the rejected ones change nothing. */
    void replicate() {
        for (Entry entry = log.poll(); entry != null; entry = log.poll()) {
            StateSnapshot before = follower.snapshot();
            Command decoded = CommandCodec.decode(StateModules.SCHEMA, CommandCodec.encode(entry.command()));
            Applied applied =
                    follower.apply(entry.after().index() - entry.after().offset(), decoded);
            if (applied.result() instanceof ApplyError
                    || applied.result() instanceof TxnResponse response && response.errors() != null) {
                assertThat(applied.changes().isEmpty()).isTrue();
                assertThat(follower.snapshot().tables())
                        .as("tables after a rejected command")
                        .isEqualTo(before.tables());
            }
            if (applied.replaced() || !applied.changes().isEmpty()) {
                effective.add(decoded.type());
            }
        }
    }

    /** Checks that both replicas are equal, then restarts the follower from its Raft snapshot. */
    void compareAndRestartFollower() throws IOException {
        byte[] snapshot = raftSnapshot(follower.snapshot());
        StateSnapshot expected = leader.consensus().snapshot();
        if (!Arrays.equals(snapshot, raftSnapshot(expected))) {
            StateModules.SCHEMA.tables().forEach(table -> compareRows(table, expected));
            fail("the snapshots of the replicas differ");
        }
        follower.restore(InternalSnapshot.read(StateModules.SCHEMA, new ByteArrayInputStream(snapshot)));
        assertThat(StateHasher.hash(follower.snapshot(), "salt")).isEqualTo(StateHasher.hash(expected, "salt"));
    }

    private <R> void compareRows(Table<R> table, StateSnapshot expected) {
        List<R> rows =
                follower.snapshot().table(table).rows().prefix(new byte[0]).toList();
        List<R> leaderRows = expected.table(table).rows().prefix(new byte[0]).toList();
        assertThat(rows).as(table.name()).containsExactlyInAnyOrderElementsOf(leaderRows);
        assertThat(follower.snapshot().table(table).lastChange())
                .as(table.name())
                .isEqualTo(expected.table(table).lastChange());
    }

    private static byte[] raftSnapshot(StateSnapshot state) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        InternalSnapshot.write(state, out);
        return out.toByteArray();
    }

    /** Saves the state as {@code snapshot save} does and returns the commands that restore it. */
    RestoreSteps save() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StateStreamWriter.write(leader.consensus().snapshot(), out);
        return new RestoreSteps("fuzz", new ByteArrayInputStream(out.toByteArray()));
    }

    @Override
    public void close() {
        leader.close();
    }
}
