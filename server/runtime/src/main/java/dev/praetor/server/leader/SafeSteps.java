package dev.praetor.server.leader;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.model.operator.RaftStats;
import dev.praetor.model.recovery.Quorum;
import dev.praetor.model.recovery.VoterState;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the leader's automatic removals, demotions and handovers, each only if it leaves a working {@link Quorum}.
 *
 * <p>Raft does not protect against a bad removal. A configuration takes effect when it is appended, so even a removal that
 * never commits takes the vote from a server that would have restored the quorum by returning.
 *
 * <p>Autopilot's last poll is not enough either: a disk shows its fault only in a write, and servers that leave together
 * still work although gossip has given them up. So a step first commits a trial entry, and then polls the voters. Steps run
 * one at a time, so that two never each count on the other's server. Thread-safe.
 */
public final class SafeSteps {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.autopilot");

    private final Consensus consensus;
    private final String self;
    private final Function<String, Reply<RaftStats>> stats;
    private final Executor executor;

    /** Completes when the last step in the queue has ended. */
    private final AtomicReference<Reply<Void>> queue = new AtomicReference<>(Reply.done());

    /** The last logged error of each peer, because callers retry every second. */
    private final Map<String, String> removalErrors = new ConcurrentHashMap<>();

    /** The index of the last trial entry. A voter that lacks it, or still catches up after a start, is not working. */
    private volatile long trialIndex;

    /**
     * Creates an empty queue.
     *
     * @param self this server's node ID, which is never removed
     * @param stats fetches another server's stats by node ID, with a timeout
     * @param executor the leader's executor, because a step waits for Raft's lock, which an event loop must not
     */
    public SafeSteps(Consensus consensus, String self, Function<String, Reply<RaftStats>> stats, Executor executor) {
        this.consensus = consensus;
        this.self = self;
        this.stats = stats;
        this.executor = executor;
    }

    /**
     * Removes a server if it is still a peer.
     *
     * @param approved runs on any thread just before the removal
     * @param done called on any thread with true when finished, or false if the caller should retry
     */
    public void remove(String id, Runnable approved, Consumer<Boolean> done) {
        if (id.equals(self) || !isMember(id)) {
            done.accept(true);
            return;
        }
        enqueue(() -> isMember(id) ? ifDispensable(id, () -> removeNow(id, approved)) : Reply.done())
                .whenDone(outcome -> {
                    if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                        logFailedRemoval(id, String.valueOf(cause.getMessage()));
                    }
                    removalErrors.keySet().removeIf(peer -> !isMember(peer));
                    done.accept(outcome instanceof Outcome.Success<Void>);
                });
    }

    private Reply<Void> removeNow(String id, Runnable approved) {
        approved.run();
        LOG.atDebug().addKeyValue("id", id).log("removing server by ID");
        return consensus.removeMember(id).then(_ -> {
            LOG.atInfo().addKeyValue("id", id).log("removed server");
            return Reply.done();
        });
    }

    private void logFailedRemoval(String id, String error) {
        if (!error.equals(removalErrors.put(id, error))) {
            LOG.atWarn().addKeyValue("id", id).addKeyValue("error", error).log("failed to remove raft peer");
        }
    }

    public Reply<Void> demote(String id) {
        return enqueue(() -> ifDispensable(id, () -> consensus.demoteMember(id)));
    }

    /** Transfers the leadership to a working voter. This server stays, so its vote counts if it is working. */
    public Reply<Void> handOver() {
        return enqueue(() -> confirm(working -> working.size() > 1 && quorum().isMetBy(working))
                .then(working -> consensus.transferLeadership(working.stream()
                        .filter(id -> !id.equals(self))
                        .findFirst()
                        .orElseThrow())));
    }

    boolean isMember(String id) {
        return consensus.members().stream().anyMatch(member -> member.id().equals(id));
    }

    private Reply<Void> enqueue(Supplier<Reply<Void>> step) {
        PendingReply<Void> ended = new PendingReply<>();
        return queue.getAndSet(ended)
                .then(_ -> step.get())
                .peek(_ -> executor.execute(() -> ended.complete(Outcome.done())));
    }

    private Reply<Void> ifDispensable(String id, Supplier<Reply<Void>> step) {
        Predicate<Set<String>> allowed = working -> quorum().allowsRemovalOf(id, working);
        return allowed.test(Set.of()) ? step.get() : confirm(allowed).then(_ -> step.get());
    }

    /** The first poll keeps the retries of a postponed step from filling the log with trial entries. */
    private Reply<Set<String>> confirm(Predicate<Set<String>> sufficient) {
        return poll(sufficient).then(_ -> consensus.commitTrialEntry()).then(index -> {
            trialIndex = index;
            return poll(sufficient);
        });
    }

    private Reply<Set<String>> poll(Predicate<Set<String>> sufficient) {
        if (consensus.isCommitStuck()) {
            return Reply.failed(new IllegalStateException("the leader cannot commit; run \"praetor doctor\""));
        }
        Map<String, Reply<Boolean>> responses = new LinkedHashMap<>();
        responses.put(self, Reply.of(VoterState.of(consensus.storageReport()).isWorking()));
        quorum().without(self).voters().forEach(id -> responses.put(id, isWorking(id)));
        return VoterSurvey.of(responses, sufficient).then(working -> Reply.by(executor, () -> working));
    }

    private Reply<Boolean> isWorking(String id) {
        return stats.apply(id)
                .map(reported -> VoterState.of(reported).isWorking() && reported.lastIndex() >= trialIndex);
    }

    private Quorum quorum() {
        return Quorum.of(consensus.members().stream()
                .filter(Member::voter)
                .map(Member::id)
                .toList());
    }
}
