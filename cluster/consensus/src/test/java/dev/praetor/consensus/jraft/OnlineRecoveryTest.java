package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.consensus.Commands;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.RaftObserver;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.jraft.rpc.InProcessTransport;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.storage.RecoveryFiles;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryDecision;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kv.GetKey;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovers running members from lost quorum. */
@Tag("slow")
class OnlineRecoveryTest {
    @TempDir
    Path directory;

    private final SleepingTimers timers = new SleepingTimers("timers");
    private final InProcessTransport transport = new InProcessTransport(timers);
    private final Map<String, JRaftConsensus> nodes = new TreeMap<>();
    private final List<String> fatalErrors = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        nodes.values().forEach(JRaftConsensus::close);
        timers.close();
    }

    private JRaftConsensus start(String id, boolean guarded, String... initial) {
        JRaftSettings settings = new JRaftSettings(
                new Member(id, id, true),
                Stream.of(initial).map(each -> new Member(each, each, true)).toList(),
                raftDirectory(id),
                JRaftSettings.electionTimeout(1),
                Duration.ofHours(1),
                1_000_000,
                guarded);
        JRaftConsensus node = JRaftConsensus.start(
                settings,
                new StateMachine(),
                DurableNode.NO_OP_LISTENER,
                transport,
                other -> other,
                timers,
                RaftObserver.NONE,
                (message, _) -> fatalErrors.add(message));
        nodes.put(id, node);
        return node;
    }

    private Path raftDirectory(String id) {
        return directory.resolve(id).resolve("consensus");
    }

    private JRaftConsensus node(String id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    /** Starts the voters a, b and c and the non-voter r, with the key {@code before} on all. The leader is not c. */
    private JRaftConsensus startCluster() {
        transport.isolate("c");
        Stream.of("a", "b", "c").forEach(id -> start(id, false, "a", "b", "c"));
        start("r", false);
        await().until(() ->
                node("a").leadership().leading() || node("b").leadership().leading());
        transport.heal();
        JRaftConsensus leader = node("a").leadership().leading() ? node("a") : node("b");
        Commands.await(leader.addMember(new Member("r", "r", false)));
        set(leader, "before");
        await().until(() -> nodes.values().stream().allMatch(node -> has(node.snapshot(), "before")));
        return leader;
    }

    private void loseQuorum() {
        Stream.of("a", "b", "c", "r").forEach(transport::isolate);
        node("a").close();
        node("b").close();
        transport.heal();
    }

    private RecoveryDecision decide() {
        RaftPosition position = node("c").recovery().position();
        return new RecoveryDecision(
                ClusterIds.next(position.cluster(), new SplittableRandom(1)),
                "c",
                List.of("c", "r"),
                Math.max(position.lastIndex(), node("r").recovery().position().lastIndex()));
    }

    private static void set(Consensus consensus, String key) {
        assertThat(Commands.await(consensus.apply(Commands.set(key, "v"), Consensus.ANY_TERM)))
                .isInstanceOf(Submission.Applied.class);
    }

    private static boolean has(StateSnapshot state, String key) {
        return new GetKey(Bytes.of(key)).run(state).value() != null;
    }

    @Test
    void aReplicaDropsTheWritesThatTheNewLeaderLacks() {
        JRaftConsensus leader = startCluster();
        transport.isolate("c");
        for (int number = 0; number < 10; number++) {
            set(leader, "lost" + number);
        }
        await().until(() -> has(node("r").snapshot(), "lost9"));
        loseQuorum();

        RecoveryDecision decision = decide();
        Commands.await(node("c").recovery().adopt(decision));
        Commands.await(node("r").recovery().adopt(decision));
        Commands.await(node("c").addMember(new Member("r", "r", false)));
        set(node("c"), "after");

        await().until(() -> has(node("r").snapshot(), "after"));
        assertThat(has(node("r").snapshot(), "before")).isTrue();
        assertThat(has(node("r").snapshot(), "lost0")).isFalse();
        assertThat(node("r").snapshot().index()).isEqualTo(node("c").snapshot().index());
        assertThat(node("r").snapshot().floor()).isGreaterThan(RestoreRequest.SKIPPED_INDEXES);
        assertThat(node("r").members()).extracting(Member::id).containsExactly("c", "r");
        assertThat(fatalErrors).isEmpty();
    }

    @Test
    void resumesAfterACrashThatFollowsTheDecision() throws IOException {
        startCluster();
        loseQuorum();
        RecoveryDecision decision = decide();
        node("c").close();
        JRaftConsensus restarted = start("c", true);
        assertThat(has(restarted.snapshot(), "before")).isFalse();
        assertThat(has(restarted.recovery().loggedState(Set.of()), "before")).isTrue();
        assertThat(has(restarted.recovery().loggedState(Set.of(MessageType.KVS)), "before"))
                .isFalse();
        restarted.close();
        RecoveryFiles files = new RecoveryFiles(raftDirectory("c"), (message, _) -> fatalErrors.add(message));
        files.save(new RecoveryFiles.Stored(decision, false));

        JRaftConsensus resumed = start("c", true);

        await().until(() -> new RecoveryFiles.Stored(decision, true).equals(files.load()));
        assertThat(resumed.recovery().position().cluster()).isEqualTo(decision.cluster());
        assertThat(has(resumed.snapshot(), "before")).isTrue();
        resumed.close();
        assertThat(start("c", true).members()).extracting(Member::id).containsExactly("c");

        // A returning server notices the newer generation, and stays down once it has retired.
        JRaftConsensus returned = start("a", false);
        AtomicBoolean noticed = new AtomicBoolean();
        returned.recovery().onSuspicion(() -> noticed.set(true));
        await().untilTrue(noticed);
        returned.recovery().retire(decision.cluster());
        returned.close();
        assertThat(fatalErrors).singleElement().asString().contains("empty its data directory");
        assertThatThrownBy(() -> start("a", false))
                .isInstanceOf(ConsensusStartException.class)
                .hasMessageContaining("empty its data directory " + directory.resolve("a"));
    }

    @Test
    void aSoleVoterWithPeersCommitsNothingBeforeItsCheck() {
        JRaftConsensus first = start("a", true, "a");
        start("r", false);
        await().until(() -> first.leadership().leading());
        set(first, "alone");
        Commands.await(first.addMember(new Member("r", "r", false)));
        first.close();

        JRaftConsensus restarted = start("a", true, "a");
        await().until(() -> restarted.leadership().leading());
        Reply<Submission> held = restarted.apply(Commands.set("held", ""), Consensus.ANY_TERM);
        restarted.recovery().isolate();

        assertThat(Commands.await(held)).isInstanceOf(Submission.NotAccepted.class);
        assertThat(Commands.await(restarted.apply(Commands.set("isolated", ""), Consensus.ANY_TERM)))
                .isInstanceOf(Submission.NotAccepted.class);
        restarted.recovery().resume();
        set(restarted, "resumed");
        assertThat(has(restarted.snapshot(), "held")).isFalse();
    }

    @Test
    void rejectsADecisionThatPredatesItsLog() {
        JRaftConsensus leader = startCluster();
        RecoveryDecision decision = decide();
        set(leader, "later");
        await().until(() -> has(node("c").snapshot(), "later"));

        assertThatThrownBy(() -> node("c").recovery().adopt(decision)).hasMessageContaining("has grown beyond index");
        assertThat(node("c").recovery().position().recovery()).isNull();
    }

    @Test
    void aGuardedMemberWaitsForACheckAtStartupAndAfterAPause() {
        JRaftSettings settings = new JRaftSettings(
                new Member("b", "b", true),
                List.of(),
                raftDirectory("b"),
                Duration.ofSeconds(1),
                Duration.ofHours(1),
                1,
                true);
        FatalErrorHandler fatal = (message, _) -> fatalErrors.add(message);
        Generation generation = new Generation(settings, false, null, () -> 0, fatal);
        AtomicInteger checks = new AtomicInteger();
        generation.onSuspicion(checks::incrementAndGet);
        long second = Duration.ofSeconds(1).toNanos();

        assertThat(generation.allows(RaftMessage.VOTE, 100 * second)).isFalse();
        assertThat(generation.allows(RaftMessage.APPEND, 100 * second)).isTrue();
        generation.clearSuspicion();
        assertThat(generation.allows(RaftMessage.VOTE, 105 * second)).isTrue();

        assertThat(generation.allows(RaftMessage.APPEND, 111 * second)).isFalse();
        assertThat(generation.allows(RaftMessage.HEARTBEAT, 111 * second)).isFalse();
        assertThat(checks).hasValue(1);
        generation.clearSuspicion();
        assertThat(generation.allows(RaftMessage.APPEND, 112 * second)).isTrue();
    }

    @Test
    void aSurvivorVotesOnlyWithTheNewConfiguration() throws IOException {
        Files.createDirectories(raftDirectory("b"));
        AtomicInteger snapshotIndex = new AtomicInteger(7);
        JRaftSettings settings = JRaftSettings.of(new Member("b", "b", true), List.of(), raftDirectory("b"), 1);
        FatalErrorHandler fatal = (message, _) -> fatalErrors.add(message);
        Generation generation = new Generation(settings, false, null, snapshotIndex::get, fatal);
        generation.begin(new RecoveryDecision(UUID.randomUUID().toString(), "c", List.of("b", "c"), 7));

        assertThat(generation.allows(RaftMessage.VOTE, 0)).isFalse();
        assertThat(generation.allows(RaftMessage.INSTALL_SNAPSHOT, 0)).isTrue();
        snapshotIndex.set(8);
        assertThat(generation.allows(RaftMessage.VOTE, 0)).isTrue();
    }
}
