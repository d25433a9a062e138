package dev.praetor.consensus.jraft;

import static dev.praetor.consensus.jraft.Interruption.letters;
import static dev.praetor.consensus.jraft.Interruption.without;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Commands;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.Submission;
import dev.praetor.consensus.jraft.Interruption.Entry;
import dev.praetor.consensus.jraft.Interruption.Fault;
import dev.praetor.consensus.jraft.Interruption.Step;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.Election;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryDecision;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kv.GetKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Runs one {@link Interruption} on durable members, and checks the outcome. Several can run in one JVM at a time. */
final class InterruptedCluster implements AutoCloseable {
    /** JRaft has one registry of node IDs per JVM. */
    private static final AtomicInteger RUNS = new AtomicInteger();

    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("praetor.interruptions.wait", 60));

    private final String suffix = Integer.toString(RUNS.incrementAndGet());
    private final Interruption plan;
    private final DurableCluster cluster;
    private final InterruptedNetwork network;

    /** The keys that must survive. */
    private final Set<String> keys = new TreeSet<>();

    /** Whether a step is waiting for its response. */
    private final AtomicBoolean changing = new AtomicBoolean();

    InterruptedCluster(Interruption plan, Path directory) {
        this.plan = plan;
        cluster = new DurableCluster(directory);
        network = new InterruptedNetwork(plan, cluster.transport);
        cluster.carrier = network;
        cluster.electionTimeout = Duration.ofMillis(300);
    }

    void run() throws IOException {
        String[] initial = ids(plan.voters()).toArray(String[]::new);
        letters(plan.servers())
                .forEach(each -> cluster.start(id(each), plan.voters().contains(each) ? initial : new String[0]));
        write(ids(plan.voters()), "before");
        await("the first write", () -> ids(plan.voters()).stream().allMatch(this::hasAllKeys));
        change();

        network.beginFault();
        if (plan.fault() == Fault.CRASH || plan.fault().isPermanent()) {
            ids(plan.victims()).forEach(cluster::stop);
        }
        String others = without(plan.servers(), plan.victims());
        if (plan.isQuorum(others) || mayElect(ids(others))) {
            write(ids(others), "during");
        } else if (plan.fault().isPermanent()) {
            recover(ids(others));
        }
        if (!plan.fault().isPermanent()) {
            if (plan.fault() == Fault.CRASH) {
                ids(plan.victims()).forEach(cluster::start);
            }
            network.heal();
        }

        List<String> running = ids(plan.fault().isPermanent() ? others : plan.servers());
        write(running, "after");
        await(
                "every member to have " + keys,
                () -> running.stream()
                        .filter(this::isLeading)
                        .anyMatch(leader -> running.stream()
                                .filter(position(leader).peers()::contains)
                                .allMatch(this::hasAllKeys)));
        assertThat(cluster.fatalErrors).isEmpty();
        assertThat(cluster.restarting).as("repairs").isEmpty();
    }

    /** Runs the steps up to the plan's entry, and proposes a write after it. */
    private void change() {
        JRaftConsensus leader = cluster.node(id("a"));
        network.beginChange();
        for (Step step : plan.steps().subList(0, plan.steps().size() - 1)) {
            await("step " + step, () -> isDone(step, Entry.FINAL) || retry(step));
            write(List.of(id("a")), "step" + step);
            // Autopilot promotes only a server that is up to date.
            await("the new server", () -> step.action() != Step.ADD || hasAllKeys(id(step.server())));
        }
        Step last = plan.steps().getLast();
        network.beginLastStep(position(id("a")));
        await("the last step", () -> isDone(last, plan.entry()) || retry(last));
        leader.apply(Commands.set("pending", "v"), Consensus.ANY_TERM).whenDone(_ -> {});
        // A sole voter completes a removal alone, and then sends nothing more.
        await(
                "the entry to arrive",
                () -> ids(plan.stored()).stream()
                        .allMatch(id -> hasSameConfiguration(id, id("a"))
                                || (!changing.get()
                                        && !position(id("a")).peers().contains(id))));
    }

    /** Requests a step unless a request is pending. One fails if a loaded machine causes an election. */
    private boolean retry(Step step) {
        JRaftConsensus leader = cluster.node(id("a"));
        String id = id(step.server());
        if (!changing.getAndSet(true)) {
            Reply<Void> reply = switch (step.action()) {
                case Step.ADD -> leader.addMember(new Member(id, id, false));
                case Step.PROMOTE -> leader.addMember(new Member(id, id, true));
                case Step.DEMOTE -> leader.demoteMember(id);
                default -> leader.removeMember(id);
            };
            reply.whenDone(_ -> changing.set(false));
        }
        return false;
    }

    /** Returns whether the leader has appended an entry of a step. */
    private boolean isDone(Step step, Entry entry) {
        RaftPosition position = position(id("a"));
        String id = id(step.server());
        boolean changed = switch (step.action()) {
            case Step.ADD -> position.nonVoters().contains(id);
            case Step.PROMOTE -> position.voters().contains(id);
            default -> !position.voters().contains(id);
        };
        return changed && position.oldVoters().isEmpty() == (entry == Entry.FINAL);
    }

    private boolean hasSameConfiguration(String one, String other) {
        return position(one).quorum().equals(position(other).quorum())
                && position(one).nonVoters().equals(position(other).nonVoters());
    }

    /** Returns what {@code doctor} would say, once any former leader has stepped down. */
    private boolean mayElect(List<String> servers) {
        AtomicBoolean possible = new AtomicBoolean();
        await("the leader to step down", () -> {
            Map<String, RaftPosition> positions = new TreeMap<>();
            servers.forEach(id -> positions.put(id, position(id)));
            boolean leaderless = positions.values().stream()
                    .allMatch(position -> position.leader().isEmpty());
            possible.set(!leaderless || new Election(positions, Set.of(), Set.of()).canSucceed());
            return leaderless || tryWrite(servers, "probe");
        });
        return possible.get();
    }

    /** Writes that only the victims had may be lost, but none that is in a survivor's log. */
    private void recover(List<String> running) throws IOException {
        List<String> survivors = running.stream()
                .filter(id -> position(id).lastIndex() > 0)
                .sorted(Comparator.comparing(this::position, Election.LOG_ORDER.reversed()))
                .toList();
        List<String> candidates = new ArrayList<>(keys);
        candidates.add("pending");
        keys.clear();
        for (String id : survivors) {
            StateSnapshot logged = cluster.node(id).recovery().loggedState(Set.of());
            candidates.stream().filter(key -> has(logged, key)).forEach(keys::add);
        }
        assertThat(keys).contains("before");
        if (plan.fault() == Fault.LOSS_AND_RECOVER) {
            recoverOnline(survivors);
        } else {
            recoverWithFile(survivors);
        }
    }

    /** Does what the servers do after {@code raft recover}. */
    private void recoverOnline(List<String> survivors) {
        RaftPosition newest = position(survivors.getFirst());
        RecoveryDecision decision = new RecoveryDecision(
                ClusterIds.next(newest.cluster(), new SplittableRandom(1)),
                survivors.getFirst(),
                survivors,
                survivors.stream()
                        .mapToLong(id -> position(id).lastIndex())
                        .max()
                        .orElseThrow());
        AtomicInteger adopted = new AtomicInteger();
        survivors.forEach(id -> cluster.node(id).recovery().adopt(decision).whenDone(_ -> adopted.incrementAndGet()));
        await("the recovery", () -> adopted.get() == survivors.size());
        for (String id : survivors.subList(1, survivors.size())) {
            await(
                    "a survivor to rejoin",
                    () -> position(decision.leader()).peers().contains(id)
                            || tryToAdd(cluster.node(decision.leader()), id));
        }
    }

    private static boolean tryToAdd(JRaftConsensus leader, String id) throws InterruptedException {
        leader.addMember(new Member(id, id, false)).awaitOutcome();
        return false;
    }

    /** As the manual advises, the survivors with the newest logs start first. */
    private void recoverWithFile(List<String> survivors) throws IOException {
        String file = survivors.stream()
                .map(id -> "{\"id\": \"" + id + "\", \"address\": \"" + id + "\"}")
                .toList()
                .toString();
        survivors.forEach(cluster::stop);
        for (String id : survivors) {
            Files.writeString(cluster.files(id).resolveSibling("raft").resolve("peers.json"), file);
        }
        List<String> majority = survivors.subList(0, survivors.size() / 2 + 1);
        majority.forEach(cluster::start);
        followLatestGeneration(majority);
        write(majority, "recovered");
        survivors.subList(majority.size(), survivors.size()).forEach(cluster::start);
        followLatestGeneration(survivors);
    }

    /** Does what a server does when it finds a later generation that lists it. */
    private void followLatestGeneration(List<String> servers) {
        for (String id : servers) {
            for (String other : servers) {
                if (ClusterIds.supersedes(
                        position(other).cluster(), position(id).cluster())) {
                    cluster.node(id)
                            .recovery()
                            .adopt(Objects.requireNonNull(position(other).forcedPeers()));
                }
            }
        }
    }

    private void write(List<String> servers, String key) {
        await("a leader among " + servers + " to store " + key, () -> tryWrite(servers, key));
    }

    private boolean tryWrite(List<String> servers, String key) {
        for (String id : servers) {
            if (isLeading(id)
                    && Commands.await(cluster.node(id).apply(Commands.set(key, "v"), Consensus.ANY_TERM))
                            instanceof Submission.Applied) {
                keys.add(key);
                return true;
            }
        }
        return false;
    }

    private boolean isLeading(String id) {
        return cluster.node(id).leadership().leading();
    }

    private boolean hasAllKeys(String id) {
        StateSnapshot state = cluster.node(id).snapshot();
        return keys.stream().allMatch(key -> has(state, key));
    }

    private static boolean has(StateSnapshot state, String key) {
        return new GetKey(Bytes.of(key)).run(state).value() != null;
    }

    private RaftPosition position(String id) {
        return cluster.node(id).recovery().position();
    }

    private String id(String server) {
        return server + suffix;
    }

    private List<String> ids(String servers) {
        return letters(servers).stream().map(this::id).toList();
    }

    private void await(String what, Callable<Boolean> condition) {
        try {
            Awaitility.await()
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(10))
                    .atMost(PATIENCE)
                    .until(condition);
        } catch (ConditionTimeoutException late) {
            StringBuilder message = new StringBuilder("timed out waiting for " + what);
            ids(plan.servers()).stream()
                    .filter(id -> cluster.node(id) != null)
                    .forEach(id -> message.append("\n  " + id + ": " + position(id) + " "
                            + cluster.node(id).stats()));
            throw new AssertionError(message.toString(), late);
        }
    }

    @Override
    public void close() {
        network.heal();
        cluster.close();
    }
}
