package dev.praetor.server.feature;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.local.LocalCluster;
import dev.praetor.consensus.local.LocalConsensus;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.server.RunToCompletion;
import dev.praetor.server.TestCluster;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.KeyStateModule;
import dev.praetor.state.machine.StateMachine;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The gate on three Raft nodes. The test delivers each response from a peer, so it controls every interleaving. */
class VersionGateTest {

    private static final Duration ELECTION = Duration.ofSeconds(1);
    private static final Set<String> OLD = Set.copyOf(Widgets.PREVIOUS.names());
    private static final Member JOINING = new Member("d", "d:8300", false);

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final RunToCompletion executor = new RunToCompletion();
    private final LocalCluster cluster = new LocalCluster(
            Stream.of("a", "b", "c")
                    .map(id -> new Member(id, id + ":8300", true))
                    .toList(),
            clock,
            timers,
            ELECTION);
    private final Map<String, Set<String>> reported = new HashMap<>();
    private final Queue<Runnable> responses = new ArrayDeque<>();
    private final Map<String, VersionGate> gates = new HashMap<>();
    private int requests;
    private VersionGate leader;

    @BeforeEach
    void start() {
        for (String id : List.of("a", "b", "c")) {
            StateMachine machine = new StateMachine();
            machine.restore(TestCluster.firstState(machine.snapshot(), Widgets.PREVIOUS.names()));
            Consensus raft = LocalConsensus.start(id, cluster, machine, new CommitListeners(), executor);
            gates.put(id, new VersionGate(id, ClusterVersion.NEWEST, raft, this::fetch, name -> name, executor));
            reported.put(id, Set.copyOf(ClusterVersion.NEWEST.names()));
        }
        reported.put("d", OLD);
        timers.advance(ELECTION);
        leader = gates.get("a");
    }

    private Reply<Set<String>> fetch(String id) {
        requests++;
        Set<String> features = reported.get(id);
        PendingReply<Set<String>> reply = new PendingReply<>();
        responses.add(() -> reply.complete(
                features == null
                        ? new Outcome.Failure<>(new IllegalStateException("timeout"))
                        : new Outcome.Success<>(features)));
        return reply;
    }

    /** Delivers the responses to the requests sent so far. */
    private void deliverRound() {
        for (int count = responses.size(); count > 0; count--) {
            responses.remove().run();
        }
    }

    private void deliverAll() {
        while (!responses.isEmpty()) {
            deliverRound();
        }
    }

    private static <T> List<Outcome<T>> outcome(Reply<T> reply) {
        List<Outcome<T>> outcome = new ArrayList<>();
        reply.whenDone(outcome::add);
        return outcome;
    }

    private List<Outcome<Submission>> write(String key) {
        return outcome(leader.apply(new Command(Widgets.COMMAND, Widgets.put(key)), Consensus.ANY_TERM));
    }

    private static String error(List<Outcome<Submission>> write) {
        return Submission.error(write.getFirst());
    }

    private void assertNotRaised() {
        gates.values().forEach(gate -> {
            assertThat(gate.version()).isEqualTo(Widgets.PREVIOUS);
            assertThat(Widgets.count(gate.snapshot())).isZero();
        });
    }

    @Test
    void olderCommandSendsNoRequest() {
        var write = outcome(leader.apply(new Command(KeyStateModule.KVS, Widgets.put("k")), Consensus.ANY_TERM));

        assertThat(error(write)).isEmpty();
        assertThat(requests).isZero();
        assertThat(leader.version()).isEqualTo(Widgets.PREVIOUS);
    }

    @Test
    void newerCommandIsRejectedUntilTheRaiseAndThenNeedsNoResponse() {
        assertThat(error(write("1"))).contains("\"WIDGET\" needs cluster version", "finish-upgrade");
        assertNotRaised();

        var raise = outcome(leader.raise());
        deliverAll();
        reported.remove("c");
        int sent = requests;

        assertThat(raise).containsExactly(new Outcome.Success<>(true));
        assertThat(gates.get("c").version()).isEqualTo(ClusterVersion.NEWEST);
        assertThat(error(write("1"))).isEmpty();
        assertThat(outcome(leader.raise())).containsExactly(new Outcome.Success<>(false));
        assertThat(requests).isEqualTo(sent);
    }

    @Test
    void raiseNamesEveryServerThatPreventsIt() {
        reported.put("b", OLD);
        reported.remove("c");

        var raise = outcome(leader.raise());
        deliverAll();

        assertThat(cause(raise)).hasMessageEndingWith("a response from c (start or remove it) and an upgrade of b");
        assertNotRaised();
    }

    @Test
    void raiseWaitsForAJoiningServerAndAsksItToo() {
        var join = outcome(leader.addMember(JOINING));
        var raise = outcome(leader.raise());
        deliverAll();

        assertThat(join).containsExactly(Outcome.done());
        assertThat(cause(raise)).hasMessageEndingWith("requires an upgrade of d");
        assertNotRaised();
    }

    @Test
    void serverThatJoinsDuringARaiseWaitsAndIsRejected() {
        var raise = outcome(leader.raise());
        var join = outcome(leader.addMember(JOINING));
        assertThat(join).isEmpty();
        deliverAll();

        assertThat(raise).containsExactly(new Outcome.Success<>(true));
        assertThat(cause(join)).isInstanceOf(MissingFeaturesException.class);
        assertThat(leader.members()).doesNotContain(JOINING);
    }

    @Test
    void unreachableServerIsNotAdmitted() {
        reported.remove("d");

        var join = outcome(leader.addMember(JOINING));
        deliverAll();

        assertThat(join.getFirst()).isInstanceOf(Outcome.Failure.class);
        assertThat(leader.members()).doesNotContain(JOINING);
    }

    @Test
    void responsesFromAnEarlierTermRaiseNothing() {
        var raise = outcome(leader.raise());
        List<Runnable> delayed = List.copyOf(responses);
        responses.clear();

        leader.transferLeadership("b");
        Consensus interim = gates.get("b");
        var join = outcome(interim.addMember(JOINING));
        deliverAll();
        assertThat(join).containsExactly(Outcome.done());
        interim.transferLeadership("a");
        assertThat(leader.leadership().leading()).isTrue();
        delayed.forEach(Runnable::run);

        assertThat(cause(raise)).hasMessage("the leader's term changed");
        assertNotRaised();
    }

    private static Throwable cause(List<? extends Outcome<?>> outcome) {
        return ((Outcome.Failure<?>) outcome.getFirst()).cause();
    }

    /** A default method that is not forwarded would compile, and silently do nothing. */
    @Test
    void forwardsEveryConsensusMethod() throws NoSuchMethodException {
        for (var method : Consensus.class.getDeclaredMethods()) {
            assertThat(ForwardingConsensus.class
                            .getMethod(method.getName(), method.getParameterTypes())
                            .getDeclaringClass())
                    .as(method.getName())
                    .isEqualTo(ForwardingConsensus.class);
        }
    }
}
