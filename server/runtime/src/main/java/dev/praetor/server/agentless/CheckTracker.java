package dev.praetor.server.agentless;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckResult;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.AgentlessSettings;
import dev.praetor.model.agentless.CheckHeartbeat;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.history.Author;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.server.clock.RunningTime;
import dev.praetor.server.failing.Failures;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.agentless.CheckDefinitions;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.CheckKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Does on the leader what an agent does for its own checks: it receives heartbeats and probe results, writes status
 * changes to the catalog, and expires TTLs and leases. A <i>lease</i> is the time that a check may keep failing before
 * its instance is deregistered; {@link TrackedCheck} explains when it runs.
 *
 * <p>Heartbeats are too frequent for the Raft log, so TTLs and leases exist only in this object's memory. A new leader
 * starts each of them in full, which is why an election or an outage expires nothing. Cluster-owned checks are found in
 * the state, and the checks of external nodes are added with {@link #track}. No timer runs while there are no checks.
 *
 * <p>Thread-safe. The lock is never held while proposing or completing a reply. The class is long because heartbeats,
 * registrations, commits and the sweep all change the same checks under that lock.
 */
public final class CheckTracker implements LeaderTask {

    /** One periodic sweep is cheaper than moving a timer with every heartbeat. */
    private static final Duration SWEEP_INTERVAL = Duration.ofMillis(250);

    /** The leader's objects for one check, including its assignment to a server. The quota does not count them. */
    private static final int BYTES_PER_CHECK = 640;

    private final Consensus consensus;
    private final Supplier<AgentlessSettings> settings;

    @GuardedBy("this")
    private final RunningTime time;

    private final Clock clock;
    private final Timers timers;
    private final Executor executor;

    @GuardedBy("this")
    private final Map<CheckKey, TrackedCheck> checks = new HashMap<>();

    private final HeapPool memory = HeapPool.of(HeapShare.STATE);

    @GuardedBy("this")
    private final OutputMemory outputs = new OutputMemory();

    /** New checks of registrations in flight, which already count toward the limit. */
    @GuardedBy("this")
    private final Set<CheckKey> reserved = new HashSet<>();

    /** Replaced when the task stops, which marks the batches in flight as outdated. */
    @GuardedBy("this")
    private WriteQueue writes;

    @GuardedBy("this")
    private boolean leading;

    @GuardedBy("this")
    private long term;

    /** Whether the cluster has had a check definition in this term. */
    @GuardedBy("this")
    private boolean owning;

    private volatile Consumer<String> leaseResetListener = _ -> {};

    @GuardedBy("this")
    private AgentlessSettings applied = AgentlessSettings.OFF;

    @GuardedBy("this")
    private boolean sweepScheduled;

    @GuardedBy("this")
    private boolean flushScheduled;

    @GuardedBy("this")
    private long expired;

    public CheckTracker(
            Consensus consensus,
            Supplier<AgentlessSettings> settings,
            Failures failures,
            Clock clock,
            Timers timers,
            Executor executor) {
        this.writes = new WriteQueue(failures);
        this.consensus = consensus;
        this.settings = settings;
        this.time = new RunningTime(clock);
        this.clock = clock;
        this.timers = timers;
        this.executor = executor;
    }

    @Override
    public synchronized void start(long newTerm) {
        term = newTerm;
        leading = true;
        applied = settings.get();
        load(consensus.snapshot());
    }

    @GuardedBy("this")
    private void load(StateSnapshot state) {
        owning = CheckDefinitions.existIn(state);
        if (!owning) {
            return;
        }
        for (HealthCheck row : CatalogReads.checks(state, Agentless.NODE)) {
            TrackedCheck check = define(state, row.checkId());
            if (check != null && !check.output().isEmpty()) {
                // Otherwise every election would write every output.
                check.markWritten(time.now());
            }
        }
    }

    @Override
    public synchronized void stop() {
        leading = false;
        checks.clear();

        outputs.releaseAll();
        // A heartbeat is idempotent, so the next leader may repeat it.
        complete(writes.waiters(), new Outcome.Failure<>(notLeading()));
        writes = writes.restart();
    }

    /** Called on the apply thread, so a check is known before its registration returns. */
    public synchronized void committed(StateSnapshot state, ChangeSet changes) {
        if (!leading) {
            return;
        }
        if (owning) {
            CheckDefinitions.forEachChange(changes, id -> define(state, id));
        } else {
            load(state);
        }
        if (!checks.isEmpty()) {
            changes.forEach(
                    CatalogTables.CHECKS,
                    change -> refresh(state, change.row().node(), change.row().checkId()));
        }
    }

    private synchronized @Nullable TrackedCheck define(StateSnapshot state, String id) {
        TrackedCheck.Rules rules = TrackedCheck.Rules.stored(state, id);
        HealthCheck row = CatalogReads.check(state, Agentless.NODE, id);
        if (rules == null || row == null) {
            untrack(Agentless.NODE, id);
            return null;
        }
        return put(row, rules);
    }

    @GuardedBy("this")
    private TrackedCheck put(HealthCheck row, TrackedCheck.Rules rules) {
        long now = time.now();
        CheckKey key = CheckKey.of(row);
        reserved.remove(key);
        TrackedCheck check = checks.computeIfAbsent(key, _ -> new TrackedCheck(row, rules, outputs, now));
        check.redefine(rules, now);
        scheduleSweep();
        return check;
    }

    private synchronized void refresh(StateSnapshot state, String node, String id) {
        TrackedCheck check = find(node, id);
        HealthCheck row = check == null ? null : CatalogReads.check(state, node, id);
        if (check == null || row == null) {
            untrack(node, id);
        } else if (writes.latest(check) == null) {
            check.adopt(row, time.now());
        }
    }

    @GuardedBy("this")
    private @Nullable TrackedCheck find(String node, String id) {
        return checks.get(new CheckKey(node, id));
    }

    /**
     * Tracks a probe of an external node until its row is deleted. Idempotent.
     *
     * @param deregisterAfter as in consul-esm, the instance never expires unless this is positive
     * @return false if it does not exist, would exceed {@code max_checks}, or this server is not the leader
     */
    public synchronized boolean track(String node, String id, long version, Duration deregisterAfter) {
        HealthCheck row = CatalogReads.check(consensus.snapshot(), node, id);
        if (!leading || row == null || (find(node, id) == null && room() < 1)) {
            return false;
        }
        put(row, new TrackedCheck.Rules(version, Duration.ZERO, deregisterAfter.isPositive(), deregisterAfter, 0));
        return true;
    }

    public synchronized void untrack(String node, String id) {
        TrackedCheck check = checks.remove(new CheckKey(node, id));
        if (check != null) {
            check.release();
            complete(writes.remove(check), new Outcome.Success<>(false));
        }
    }

    @GuardedBy("this")
    private int room() {
        return settings.get().maxChecks() - checks.size() - reserved.size();
    }

    /** Sets the listener that gets the ID of a cluster-owned check after a registration has stopped its lease. */
    public void onLeaseReset(Consumer<String> listener) {
        leaseResetListener = listener;
    }

    /**
     * Reserves room for the checks of a registration. Existing checks restart their TTLs and stop their leases.
     *
     * @param removed how many checks the registration removes
     * @return releases the reservation; run it when the registration has succeeded or failed
     * @throws RpcException if the new checks would exceed {@code max_checks}
     */
    public synchronized Runnable admit(List<String> ids, int removed) {
        requireLeading();
        Set<CheckKey> added = new HashSet<>();
        Set<TrackedCheck> existing = new LinkedHashSet<>();
        boolean expiring = false;
        for (String id : ids) {
            CheckKey key = new CheckKey(Agentless.NODE, id);
            TrackedCheck check = checks.get(key);
            if (check != null) {
                existing.add(check);
                expiring |= writes.isExpiring(check);
            } else if (!reserved.contains(key)) {
                added.add(key);
            }
        }
        if (added.size() - removed > Math.max(0, room())) {
            throw new RpcException(
                    ErrorCode.TOO_MANY_CHECKS,
                    "Too many checks: agentless.max_checks is " + settings.get().maxChecks()
                            + "; deregister unused services or raise the limit");
        }
        if (expiring) {
            // An unchanged registration could overtake the expiry, and would not make its check-and-set fail.
            throw new TryAgainException("The instance's lease has just expired; register it again");
        }
        reserved.addAll(added);
        long now = time.now();
        existing.removeIf(check -> !check.restart(now));
        return () -> {
            release(added);
            existing.forEach(check -> leaseResetListener.accept(check.id));
        };
    }

    private synchronized void release(Set<CheckKey> keys) {
        reserved.removeAll(keys);
    }

    /** Records a probe's result, unless the check has been removed or redefined since. */
    public synchronized void report(String node, String id, long version, CheckResult result) {
        TrackedCheck check = find(node, id);
        if (check == null || check.rules().version() != version) {
            return;
        }
        AgentlessSettings current = settings.get();
        long now = time.now();
        if (check.report(result, current.discardOutput(), now) || check.isOutputDue(current, now)) {
            write(check, Author.PROBE);
        }
    }

    /**
     * Updates a cluster-owned TTL check. The reply completes once its status is committed, with whether the check still
     * exists.
     *
     * @param authorize returns whether a state has the check, and throws if the caller may not update it
     * @throws RpcException if it is not a TTL check
     */
    public synchronized Reply<Boolean> heartbeat(
            CheckHeartbeat beat, Predicate<StateSnapshot> authorize, Supplier<Author> author) {
        requireLeading();
        StateSnapshot state = consensus.snapshot();
        if (!authorize.test(state)) {
            return Reply.of(false);
        }
        TrackedCheck check = find(Agentless.NODE, beat.checkId());
        if (check == null && CheckDefinitions.get(state, beat.checkId()) != null) {
            throw new TryAgainException("Check " + GoQuote.quote(beat.checkId()) + " has not been loaded yet");
        }
        if (check == null || !check.hasTtl()) {
            throw new RpcException(
                    ErrorCode.CHECK_WITHOUT_TTL, "CheckID \"" + beat.checkId() + "\" does not have associated TTL");
        }
        check.lastSuccess.record(beat.status(), clock.nanoTime());
        if (check.heartbeat(beat, leaseSettings(), time.now())) {
            write(check, author.get());
        }
        WriteQueue.Write write = writes.latest(check);
        if (write == null) {
            return Reply.of(true);
        }
        PendingReply<Boolean> committed = new PendingReply<>();
        write.waiters().add(committed);
        return committed;
    }

    /** Records the result of a probe that only shows whether the target works now, and changes no status. */
    public synchronized void retested(CheckKey key, long version, String status, long orderedNanos) {
        TrackedCheck check = checks.get(key);
        if (check != null && check.rules().version() == version) {
            check.lastSuccess.record(status, orderedNanos);
        }
    }

    /** Returns whether the latest heartbeat or retest is a success that is no older than this. */
    public synchronized boolean passedWithin(CheckKey key, Duration age) {
        TrackedCheck check = checks.get(key);
        return check != null && check.lastSuccess.isWithin(age, clock.nanoTime());
    }

    /** Returns the last reported status, which flap damping may hide from the row. Empty if it is unknown. */
    public synchronized String status(String node, String id) {
        TrackedCheck check = find(node, id);
        return check == null ? "" : check.status();
    }

    /** Returns a row with the latest output, which may not have been written. */
    public synchronized HealthCheck withLatestOutput(HealthCheck row) {
        TrackedCheck check = find(row.node(), row.checkId());
        return check == null ? row : check.withLatestOutput(row);
    }

    /** Returns the time until a check's lease ends, or null if it is not running. */
    public synchronized @Nullable Duration leaseLeft(String node, String id) {
        TrackedCheck check = find(node, id);
        long left = check == null ? Long.MAX_VALUE : check.leaseLeft(leaseSettings(), time.now());
        return left == Long.MAX_VALUE ? null : Duration.ofNanos(Math.max(1, left));
    }

    /** Returns the number of checks, or 0 if this server is not the leader. */
    public synchronized int size() {
        return checks.size();
    }

    /** Returns how many instances this server has deregistered since it started. */
    public synchronized long expired() {
        return expired;
    }

    /** Requests can arrive between an election and the start of this task. */
    @GuardedBy("this")
    private void requireLeading() {
        if (!leading) {
            throw notLeading();
        }
    }

    private static TryAgainException notLeading() {
        return new TryAgainException(ErrorCode.NO_LEADER, "No cluster leader");
    }

    /**
     * Returns the settings, after applying any change to the checks. Turning the agent API on restarts every TTL, because
     * clients could not send heartbeats while it was off. The end of a suspension restarts every TTL and lease.
     */
    @GuardedBy("this")
    private AgentlessSettings leaseSettings() {
        AgentlessSettings current = settings.get();
        boolean opened = current.agentApi() && !applied.agentApi();
        boolean resumed = applied.suspended() && !current.suspended();
        if (opened || resumed) {
            long now = time.now();
            checks.values().stream().filter(check -> resumed || check.hasTtl()).forEach(check -> check.restart(now));
        }
        applied = current;
        return current;
    }

    @GuardedBy("this")
    private void scheduleSweep() {
        memory.set((long) BYTES_PER_CHECK * checks.size());
        if (!sweepScheduled && !checks.isEmpty()) {
            sweepScheduled = true;
            timers.schedule(SWEEP_INTERVAL, () -> executor.execute(this::sweep));
        }
    }

    private synchronized void sweep() {
        sweepScheduled = false;
        AgentlessSettings current = leaseSettings();
        long now = time.now();
        for (TrackedCheck check : checks.values()) {
            boolean due = check.leaseLeft(current, now) <= 0 || check.isOutputDue(current, now);
            if (check.expireTtl(now, current.discardOutput())) {
                write(check, Author.CHECK_TTL);
            } else if (due && writes.latest(check) == null) {
                write(check, Author.CLUSTER);
            }
        }
        scheduleSweep();
    }

    @GuardedBy("this")
    private void write(TrackedCheck check, Author author) {
        writes.add(check, author);
        scheduleFlush();
    }

    @GuardedBy("this")
    private void scheduleFlush() {
        if (!flushScheduled) {
            flushScheduled = true;
            executor.execute(this::flush);
        }
    }

    private void flush() {
        WriteQueue queue;
        WriteQueue.Batch batch;
        long batchTerm;
        synchronized (this) {
            flushScheduled = false;
            queue = writes;
            batchTerm = term;
            batch = queue.next(consensus.snapshot(), leaseSettings(), time.now());
            if (batch == null) {
                return;
            }
            if (batch.operations().isEmpty()) {
                queue.release();
                finish(queue, batch, true);
                return;
            }
            scheduleFlush();
        }
        consensus
                .apply(batch.command(), batchTerm)
                .whenDone(outcome -> executor.execute(() -> proposed(queue, batch, outcome)));
    }

    private synchronized void proposed(WriteQueue queue, WriteQueue.Batch batch, Outcome<Submission> outcome) {
        queue.release();
        String error = Submission.error(outcome);
        String conflict = WriteQueue.conflict(outcome);
        if (error.isEmpty() && conflict.isEmpty()) {
            expired += batch.expired().size();
            batch.logExpired();
            finish(queue, batch, true);
            return;
        }
        if (!queue.equals(writes)) {
            return;
        }
        if (batch.writes().size() == 1
                && conflict.isEmpty()
                && consensus.leadership().leading()) {
            complete(batch.takeWaiters(), new Outcome.Failure<>(new RpcException(Submission.code(outcome), error)));
        }
        Duration delay = queue.failed(batch, consensus.snapshot(), error + conflict);
        scheduleFlush();
        timers.schedule(delay, () -> executor.execute(() -> finish(queue, batch, false)));
    }

    private synchronized void finish(WriteQueue queue, WriteQueue.Batch batch, boolean written) {
        if (!queue.equals(writes)) {
            return;
        }
        queue.finish(batch, written);
        for (WriteQueue.Write write : batch.writes()) {
            TrackedCheck check = write.check();
            if (written) {
                refresh(consensus.snapshot(), check.node, check.id);
            }
            boolean exists = check.equals(find(check.node, check.id));
            if (written || !exists) {
                complete(write.waiters(), new Outcome.Success<>(exists));
            } else {
                queue.retry(write);
            }
        }
        scheduleFlush();
    }

    private void complete(List<PendingReply<Boolean>> waiters, Outcome<Boolean> outcome) {
        waiters.forEach(waiter -> executor.execute(() -> waiter.complete(outcome)));
    }
}
