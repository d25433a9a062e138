package dev.praetor.migration.plan;

import dev.praetor.migration.raft.ConsulLog;
import dev.praetor.model.migration.ConsulLogEntry;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.model.operator.RaftStats;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps a replica of Consul's state current by replaying Consul's log, so that a takeover's pause covers only the last
 * few entries. The package description defines the terms and gives the proof.
 *
 * <pre>
 *   follow --&gt; copy --&gt; prove --&gt; catch up --&gt; ready ... (hold, fence, cut) ... tail
 *               ^        |           |
 *               +--------+-----------+  an entry is untranslated or was missed
 * </pre>
 *
 * The proof is skipped once it has succeeded, because it tests the translation and not a particular copy. Every loop is
 * bounded, and ends by falling back to the full copy.
 */
final class LogMethod {

    /** Consul's leader retries a peer that has been refusing its log about every 10 seconds. */
    private static final long PATIENCE = 30_000;

    /** How long entries may still be in flight after the fence. */
    private static final long TAIL_PATIENCE = 200;

    private static final long POLL_INTERVAL = 20;
    private static final long TAIL_POLL_INTERVAL = 5;
    private static final long CHANGE_TIMEOUT = 120_000;
    private static final long COPY_RETRY_DELAY = 200;
    private static final int MAX_COPIES = 5;

    /** The tail resembles a round of catching up, so the pause starts after a short round. */
    private static final long SHORT_ROUND = 300;

    private static final int MAX_ROUNDS = 10;

    /** The takeover's next steps. This class has stopped before it calls {@code fallBack} or {@code abort}. */
    record Outcomes(Runnable ready, Consumer<String> fallBack, Consumer<String> abort) {}

    private final Context context;
    private final MoveRequest move;
    private final List<ConsulServerLog> servers;
    private final Copies copies;
    private final Outcomes outcomes;
    private final Scope scope;
    private final ConsulLog log;

    /** The replica's index. */
    private long applied;

    /** Why the replica must be copied again; empty while it is valid. */
    private String invalid = "";

    private int copiesStarted;
    private boolean proven;

    LogMethod(Context context, MoveRequest move, List<ConsulServerLog> servers, Copies copies, Outcomes outcomes) {
        this.context = context;
        this.move = move;
        this.servers = servers;
        this.copies = copies;
        this.outcomes = outcomes;
        this.scope = context.newScope();
        this.log = new ConsulLog(context.self().id());
    }

    void start() {
        context.progress().enter("follow");
        long deadline = context.now() + PATIENCE;
        change(effects -> effects.log().follow(log, servers), () -> awaitLog(deadline), this::fallBack);
    }

    /** Prepares for another pause after the tail has failed. */
    void resume() {
        if (invalid.isEmpty()) {
            catchUp(1);
        } else {
            copyAgain(invalid);
        }
    }

    /** Replays the entries that have arrived since {@code ready}. If that fails, {@code ready} will run again. */
    void refresh(Runnable next) {
        replay(log.commitIndex(), PATIENCE, next, this::recover);
    }

    /**
     * Brings the replica to the cut.
     *
     * @param lastTerm the term in which every voter's log ends, and therefore that of the entry at the cut
     * @param retry receives the reason if Consul must resume, but another pause may succeed
     */
    void applyTail(long cut, long lastTerm, Runnable next, Consumer<String> retry) {
        context.progress().enter("tail");
        awaitTail(cut, lastTerm, context.now() + TAIL_PATIENCE, next, retry);
    }

    /** Stops receiving and replaying. Idempotent. */
    void close() {
        scope.close();
        log.close("the attempt has ended");
    }

    private void awaitLog(long deadline) {
        if (!log.closedBecause().isEmpty()) {
            fallBack(log.closedBecause());
        } else if (log.baseIndex() >= 0) {
            copy();
        } else if (context.now() >= deadline) {
            fallBack("Consul's leader did not send its log within " + PATIENCE + " ms");
        } else {
            scope.after(POLL_INTERVAL, () -> awaitLog(deadline));
        }
    }

    private void copy() {
        context.progress().enter("rehearse");
        copiesStarted++;
        long minIndex = log.baseIndex();
        Consumer<Long> next = index -> {
            if (index < minIndex) {
                scope.after(COPY_RETRY_DELAY, () -> copyAgain("Consul's snapshot ends before the log that it sent"));
                return;
            }
            applied = index;
            invalid = "";
            change(
                    effects -> effects.log().startReplica(index),
                    proven ? this::awaitStandbys : this::prove,
                    this::fallBack);
        };
        copies.rehearse(scope, servers.getFirst(), minIndex, next, this::abort);
    }

    private void copyAgain(String reason) {
        if (!log.closedBecause().isEmpty()) {
            fallBack(log.closedBecause());
        } else if (copiesStarted >= MAX_COPIES) {
            fallBack("the log could not be replayed after any of " + MAX_COPIES + " copies; the last time, " + reason);
        } else {
            copy();
            context.progress().stall("copying again, because " + reason);
        }
    }

    /** Nothing is replayed until the second snapshot's index is known, because the replica cannot go back. */
    private void prove() {
        context.progress().enter("prove");
        ConsulServerLog source = servers.getFirst();
        copies.transfer(
                scope,
                source,
                effects -> effects.log().snapshot(source),
                snapshot -> {
                    if (snapshot.index() < applied) {
                        copyAgain(source.name() + " returned an older snapshot");
                    } else {
                        replay(snapshot.index(), PATIENCE, () -> compare(source, snapshot), this::recover);
                    }
                },
                reason -> abort("could not take a snapshot of " + source.name() + ": " + reason));
    }

    private void compare(ConsulServerLog source, LogEffects.Snapshot snapshot) {
        copies.transfer(
                scope,
                source,
                _ -> snapshot.difference(),
                difference -> {
                    if (difference.isPresent()) {
                        fallBack("replaying the log did not give Consul's state: " + difference.get());
                        return;
                    }
                    proven = true;
                    context.progress()
                            .choose(
                                    MigrationStatus.LOG,
                                    "replaying Consul's log gave the same state as its snapshot at index " + applied);
                    awaitStandbys();
                },
                reason -> fallBack("the replayed state could not be compared with Consul's: " + reason));
    }

    /** A standby that is still restoring the copy would hold its clients' requests until it has finished. */
    private void awaitStandbys() {
        context.progress().enter("catch-up");
        change(effects -> effects.log().awaitStandbys(), () -> catchUp(1), this::abort);
    }

    private void catchUp(int round) {
        context.progress().enter("catch-up");
        long started = context.now();
        Runnable next = () -> endRound(round, Math.max(1, context.now() - started));
        scope.callEach(servers, Effects::stats, stats -> {
            if (stats.hasFailures()) {
                abort("Status.RaftStats failed on " + stats.failures());
            } else {
                replay(target(stats), PATIENCE, next, this::recover);
            }
        });
    }

    /** Returns an index that Consul has committed or soon will. It only sets the pace, and commits nothing. */
    private long target(Responses<RaftStats> stats) {
        long lastTerm = stats.max(RaftStats::lastTerm);
        return stats.servers(server -> stats.of(server).lastTerm() == lastTerm).stream()
                .map(server -> stats.of(server).lastIndex())
                .sorted(Comparator.reverseOrder())
                .skip(Context.majority(servers) - 1L)
                .findFirst()
                .orElseGet(log::commitIndex);
    }

    private void endRound(int round, long millis) {
        if (move.allows(millis) && (millis <= SHORT_ROUND || round >= MAX_ROUNDS)) {
            check(outcomes.ready(), this::copyAgain);
        } else if (round < MAX_ROUNDS) {
            catchUp(round + 1);
        } else {
            fallBack("catching up with Consul's log still took " + millis + " ms after " + MAX_ROUNDS + " rounds");
        }
    }

    private void awaitTail(long cut, long lastTerm, long deadline, Runnable next, Consumer<String> retry) {
        if (applied > cut) {
            retry.accept("Consul committed index " + applied + " after the cut at " + cut);
        } else if (log.commit(cut, lastTerm)) {
            replay(cut, 0, () -> check(next, retry), retry);
        } else if (context.now() >= deadline) {
            retry.accept("Consul's last entries, up to index " + cut + ", did not arrive");
        } else {
            scope.after(TAIL_POLL_INTERVAL, () -> awaitTail(cut, lastTerm, deadline, next, retry));
        }
    }

    private void check(Runnable next, Consumer<String> onInvalid) {
        scope.call(
                CHANGE_TIMEOUT,
                effects -> effects.log().checkReplica(),
                index -> {
                    if (index == applied) {
                        next.run();
                    } else {
                        invalidate("the replica is at index " + index + " instead of " + applied, onInvalid);
                    }
                },
                this::abort);
    }

    /** Replays committed entries up to an index, and fails if the commit index stalls below it for too long. */
    private void replay(long target, long patience, Runnable next, Consumer<String> onFailure) {
        replay(target, patience, context.now() + patience, next, onFailure);
    }

    private void replay(long target, long patience, long deadline, Runnable next, Consumer<String> onFailure) {
        if (applied >= target) {
            next.run();
            return;
        }
        long commitIndex = log.commitIndex();
        List<ConsulLogEntry> entries = log.read(applied, target);
        if (entries == null) {
            invalidate("the entries after index " + applied + " were no longer available", onFailure);
        } else if (!entries.isEmpty()) {
            change(
                    effects -> effects.log().replay(entries),
                    () -> {
                        applied = entries.getLast().index();
                        replay(target, patience, next, onFailure);
                    },
                    reason -> invalidate(reason, onFailure));
        } else if (!log.closedBecause().isEmpty()) {
            onFailure.accept(log.closedBecause());
        } else if (context.now() >= deadline) {
            onFailure.accept("Consul's leader stopped sending its log before index " + target);
        } else {
            scope.after(POLL_INTERVAL, () -> {
                long extended = log.commitIndex() > commitIndex ? context.now() + patience : deadline;
                replay(target, patience, extended, next, onFailure);
            });
        }
    }

    private void invalidate(String reason, Consumer<String> next) {
        invalid = reason;
        next.accept(reason);
    }

    /** Continues after a replay outside the pause has failed. */
    private void recover(String reason) {
        if (invalid.isEmpty()) {
            fallBack(reason);
        } else {
            copyAgain(reason);
        }
    }

    private void change(Call.Action action, Runnable next, Consumer<String> onFailure) {
        scope.call(CHANGE_TIMEOUT, action.asOperation(), _ -> next.run(), onFailure);
    }

    private void fallBack(String reason) {
        close();
        outcomes.fallBack().accept(reason);
    }

    private void abort(String reason) {
        close();
        outcomes.abort().accept(reason);
    }
}
