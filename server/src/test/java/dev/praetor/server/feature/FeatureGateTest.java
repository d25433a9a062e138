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
import dev.praetor.model.feature.Feature;
import dev.praetor.server.RunToCompletion;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.state.command.Command;
import dev.praetor.state.feature.UsedFeatures;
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
class FeatureGateTest {

    private static final Duration ELECTION = Duration.ofSeconds(1);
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
    private final Map<String, FeatureGate> gates = new HashMap<>();
    private int requests;
    private Consensus leader;

    @BeforeEach
    void start() {
        for (String id : List.of("a", "b", "c")) {
            Consensus raft = LocalConsensus.start(id, cluster, new StateMachine(), new CommitListeners(), executor);
            gates.put(
                    id,
                    new FeatureGate(
                            id, Set.of(Widgets.FEATURE), raft, this::fetch, name -> name, () -> true, clock, executor));
            reported.put(id, Set.of("widgets"));
        }
        reported.put("d", Set.of());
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

    private void assertUnused() {
        gates.values().forEach(gate -> {
            assertThat(UsedFeatures.names(gate.snapshot())).isEmpty();
            assertThat(Widgets.count(gate.snapshot())).isZero();
        });
    }

    @Test
    void ungatedWriteSendsNoRequest() {
        var write = outcome(leader.apply(new Command(KeyStateModule.KVS, Widgets.put("k")), Consensus.ANY_TERM));
        assertThat(error(write)).isEmpty();
        assertThat(requests).isZero();
        assertThat(UsedFeatures.names(leader.snapshot())).isEmpty();
    }

    @Test
    void featureThatWasUsedAheadNeedsNoResponseLater() {
        var used = outcome(gates.get("a").use(Widgets.FEATURE));
        deliverAll();
        assertThat(used).singleElement().isInstanceOf(Outcome.Success.class);

        reported.remove("c");
        assertThat(error(write("1"))).isEmpty();
    }

    @Test
    void firstUseIsRecordedOnceAndBeforeTheCommands() {
        long before = leader.stats().lastLogIndex();
        var writes = List.of(write("1"), write("2"), write("3"));
        deliverAll();

        assertThat(writes)
                .map(write -> ((Submission.Applied) ((Outcome.Success<Submission>) write.getFirst()).value()).index())
                .containsExactly(before + 2, before + 3, before + 4);
        assertThat(UsedFeatures.names(gates.get("c").snapshot())).containsExactly("widgets");
        int sent = requests;
        assertThat(error(write("4"))).isEmpty();
        assertThat(requests).isEqualTo(sent);
    }

    @Test
    void commandNeedsItsOwnFeatureAndThatOfItsType() {
        reported.put("b", Set.of());
        for (Command command : List.of(
                new Command(KeyStateModule.KVS, Widgets.put("k"), Widgets.FEATURE),
                new Command(Widgets.COMMAND, Widgets.put("k"), Feature.BASELINE))) {
            var write = outcome(leader.apply(command, Consensus.ANY_TERM));
            deliverAll();
            assertThat(error(write)).endsWith("\"widgets\" requires an upgrade of b");
        }
        assertUnused();
    }

    @Test
    void rejectedWritesShareSurveys() {
        reported.remove("c");
        List<List<Outcome<Submission>>> writes =
                Stream.generate(() -> write("k")).limit(100).toList();
        deliverAll();
        assertThat(writes).allSatisfy(write -> assertThat(error(write)).contains("requires a response from c"));
        assertThat(requests).as("two surveys of two peers").isEqualTo(4);
    }

    @Test
    void serverThatJoinsBeforeTheFinalSurveyIsSurveyed() {
        var write = write("k");
        assertThat(outcome(leader.addMember(JOINING))).containsExactly(Outcome.done());
        deliverAll();
        assertThat(error(write)).endsWith("requires an upgrade of d");
        assertUnused();
    }

    @Test
    void serverThatJoinsDuringTheFinalSurveyWaitsAndIsRejected() {
        var write = write("k");
        deliverRound();
        var join = outcome(leader.addMember(JOINING));
        assertThat(join).isEmpty();
        deliverAll();

        assertThat(error(write)).isEmpty();
        assertThat(((Outcome.Failure<Void>) join.getFirst()).cause())
                .isInstanceOf(MissingFeaturesException.class)
                .hasMessageEndingWith("features that the cluster uses: widgets");
        assertThat(leader.members()).doesNotContain(JOINING);
    }

    @Test
    void unreachableServerIsNotAdmittedAfterFirstUse() {
        write("k");
        deliverAll();
        reported.remove("d");
        var join = outcome(leader.addMember(JOINING));
        deliverAll();
        assertThat(join.getFirst()).isInstanceOf(Outcome.Failure.class);
        assertThat(leader.members()).doesNotContain(JOINING);
    }

    @Test
    void surveyFromAnEarlierTermOpensNothing() {
        var write = write("k");
        deliverRound();
        leader.transferLeadership("b");
        Consensus interim = gates.get("b");
        assertThat(outcome(interim.addMember(JOINING))).containsExactly(Outcome.done());
        interim.transferLeadership("a");
        assertThat(leader.leadership().leading()).isTrue();
        deliverAll();

        assertThat(error(write)).isNotEmpty();
        assertUnused();
    }

    @Test
    void taskOfAnEarlierTermDoesNotCauseAFirstUse() {
        long earlierTerm = leader.leadership().term() - 1;
        var write = outcome(leader.apply(new Command(Widgets.COMMAND, Widgets.put("k")), earlierTerm));
        deliverAll();
        assertThat(error(write)).isEqualTo("node is not the leader");
        assertUnused();
    }

    @Test
    void gatedMethodsReuseARecentSurvey() {
        FeatureGate gate = gates.get("a");
        outcome(gate.require(Widgets.FEATURE));
        deliverAll();
        reported.put("c", Set.of());
        assertThat(outcome(gate.require(Widgets.FEATURE))).containsExactly(Outcome.done());

        timers.advance(Duration.ofSeconds(2));
        var later = outcome(gate.require(Widgets.FEATURE));
        deliverAll();
        assertThat(((Outcome.Failure<Void>) later.getFirst()).cause()).hasMessageEndingWith("an upgrade of c");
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
