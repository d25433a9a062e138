package dev.praetor.server;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.local.LocalCluster;
import dev.praetor.consensus.local.LocalConsensus;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.operator.AutopilotSetConfigRequest;
import dev.praetor.model.recovery.StorageReport;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.members.ServerRule;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.Transaction;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * In-memory servers that share a manual clock. The first server becomes leader once a quorum is running. Not
 * thread-safe.
 */
public final class TestCluster implements AutoCloseable {

    /** The election timeout. */
    public static final Duration ELECTION = Duration.ofSeconds(1);

    public final ManualClock clock = new ManualClock();
    public final ManualTimers timers = new ManualTimers(clock);
    public final LocalCluster consensus;
    public final FakeGossip gossip = new FakeGossip();
    /** Decides which servers may be Raft peers. Set it before starting servers. */
    public ServerRule rule = ServerRule.ALL;

    /** The ACL settings of the servers; to be set before they start. */
    public AclSettings acl = AclSettings.OFF;

    /** The release that servers run. Set it before starting each server. */
    public ServerRelease release = ServerRelease.CURRENT;

    /** Whether every server's port reports a backlog of TLS handshakes. */
    public boolean handshakeBacklog;

    /** Whether Raft already rejects commands, although it has not yet announced the end of the leadership. */
    boolean transferring;

    /** Returns the error with which the log rejects a command, or an empty string. */
    public Function<Command, String> rejection = _ -> "";

    /** The reason of each member that has requested a repair, by ID. An in-memory member keeps running. */
    public final Map<String, String> repairs = new HashMap<>();

    /** What members report about their disks, by ID. It has no effect on the in-memory log. */
    public final Map<String, StorageReport> storage = new ConcurrentHashMap<>();

    /** Runs when the leader commits a trial entry, and returns its index. */
    public Supplier<Reply<Long>> trialEntry = () -> Reply.of(0L);

    private final List<String> features;
    private final Map<String, StateMachine> machines = new HashMap<>();
    private final Map<String, List<Runnable>> delayed = new HashMap<>();

    private final List<Runnable> syntaxChecks = new ArrayList<>();
    private boolean syntaxPaused;

    final RunToCompletion executor = new RunToCompletion();
    private final List<TestServer> servers = new ArrayList<>();
    private final FakeCalls calls = new FakeCalls(
            timers,
            port -> servers.stream()
                    .filter(server -> server.port() == port && !server.isClosed())
                    .findFirst()
                    .map(server -> server.node.calls()));

    /** Creates a cluster of the newest version with the given number of members, all stopped. */
    public TestCluster(int members) {
        this(members, ClusterVersion.NEWEST.names());
    }

    /**
     * @param features the names in the members' first state, which takes no log entries. With none, the cluster is new.
     *     With only some, an earlier release has led it
     */
    public TestCluster(int members, List<String> features) {
        this.features = features;
        consensus = new LocalCluster(
                IntStream.range(0, members)
                        .mapToObj(number -> new Member(id(number), "127.0.0.1:" + port(id(number)), true))
                        .toList(),
                clock,
                timers,
                ELECTION);
    }

    public static String id(int number) {
        return number == 0 ? TestServer.ID : Integer.toString(number);
    }

    /** Returns a member's server port. Nothing listens on it. */
    static int port(String id) {
        return 8300 + (id.equals(TestServer.ID) ? 0 : Integer.parseInt(id));
    }

    public ServerLinks links() {
        return new ServerLinks(
                calls,
                server -> {
                    throw CallFailedException.unconnected("snapshot connections are not supported in this test", null);
                },
                id -> new ServerAddress(
                        TestServer.DATACENTER,
                        "server-" + id,
                        new InetSocketAddress(
                                "127.0.0.1",
                                id.length() > 4 && !id.equals(TestServer.ID) ? FakeCalls.GOSSIP_ONLY : port(id)),
                        false),
                null,
                () -> handshakeBacklog);
    }

    /** Keeps a member from applying the log until {@link #resume} is called. It stays in contact with the leader. */
    public void delay(int number) {
        delayed.put(id(number), new ArrayList<>());
    }

    public void resume(int number) {
        delayed.remove(id(number)).forEach(executor::execute);
    }

    /** Keeps every member's thread for syntax checks busy, or frees it. */
    public void pauseSyntaxChecks(boolean paused) {
        syntaxPaused = paused;
        while (!paused && !syntaxChecks.isEmpty()) {
            executor.execute(syntaxChecks.removeFirst());
        }
    }

    void checkSyntax(Runnable task) {
        syntaxChecks.add(task);
        pauseSyntaxChecks(syntaxPaused);
    }

    /** Makes a member accept RPCs without ever responding. */
    public void freeze(int number) {
        calls.frozen.add(port(id(number)));
    }

    /** Applies a command on one member only, as a bug would. */
    public void diverge(int number, Command command) {
        StateMachine machine = machines.get(id(number));
        machine.apply(machine.snapshot().index() - machine.snapshot().offset(), command);
    }

    /** Returns a first state with these names; see {@link #TestCluster(int, List)}. */
    public static StateSnapshot firstState(StateSnapshot empty, List<String> features) {
        Transaction state = new Transaction(empty.tables());
        state.begin(0);
        features.forEach(name -> MessageType.SYSTEM_METADATA.apply(UsedFeatures.store(new Feature(name)), state));
        if (!features.isEmpty() && !features.equals(ClusterVersion.NEWEST.names())) {
            MessageType.AUTOPILOT.apply(
                    new AutopilotSetConfigRequest("", AutopilotConfig.DEFAULT, false, TestServer.NO_TOKEN), state);
        }
        return StateSnapshot.of(empty.index(), empty.offset(), empty.floor(), state.freeze());
    }

    Consensus startRaft(String id, StateMachine machine, CommitListener listener) {
        machine.restore(firstState(machine.snapshot(), features));
        machines.put(id, machine);
        return new ForwardingConsensus(LocalConsensus.start(id, consensus, machine, listener, applyExecutor(id))) {
            @Override
            public StorageReport storageReport() {
                return storage.getOrDefault(id, super.storageReport());
            }

            @Override
            public Reply<Long> commitTrialEntry() {
                return trialEntry.get();
            }

            @Override
            public void repair(String reason) {
                repairs.put(id, reason);
            }

            @Override
            public Reply<Submission> apply(Command command, long expectedTerm) {
                String error = rejection.apply(command);
                if (!error.isEmpty()) {
                    return Reply.of(new Submission.NotAccepted(error));
                }
                return transferring ? Reply.of(Submission.NotAccepted.NOT_LEADER) : super.apply(command, expectedTerm);
            }
        };
    }

    Executor applyExecutor(String id) {
        return task -> {
            if (delayed.containsKey(id)) {
                delayed.get(id).add(task);
            } else {
                executor.execute(task);
            }
        };
    }

    /** Starts a member. */
    public TestServer start(int number) {
        TestServer server = new TestServer(this, id(number));
        servers.add(server);
        return server;
    }

    @Override
    public void close() {
        servers.forEach(TestServer::close);
    }
}
