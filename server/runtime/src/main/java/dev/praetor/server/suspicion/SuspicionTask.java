package dev.praetor.server.suspicion;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.OverdueProbes;
import dev.praetor.model.catalog.Suspicions;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.history.Author;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.txn.TxnCheckOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CheckKey;
import dev.praetor.state.catalog.ListChecksInState;
import dev.praetor.state.command.Command;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.modules.MessageType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the catalog's marks follow the doubts. No timer runs while there are neither. Thread-safe. */
public final class SuspicionTask implements LeaderTask {

    /** Outlasts one lost report of an agent, and the way of a failure into the catalog. */
    public static final Duration SHORT_LEASE =
            OverdueProbes.PERIOD.multipliedBy(5).dividedBy(2);

    /** For evidence whose end the leader sees itself. Outlasts a server's probe and gossip's usual verdict. */
    public static final Duration LONG_LEASE = Duration.ofMinutes(2);

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final Duration TICK = Duration.ofMillis(100);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final int MAX_OPERATIONS = 128;

    /** Planning takes longer with more doubts, so each of these many lengthens the pause by one tick. */
    private static final int DOUBTS_PER_TICK = 250;

    private final Consensus consensus;
    private final Clock clock;
    private final TaskSchedule schedule;

    /** The marks that the catalog has, or that are on their way. Changed only on the leader's executor. */
    private final Set<CheckKey> marks = ConcurrentHashMap.newKeySet();

    /** Null unless this server is the leader. */
    @GuardedBy("this")
    private @Nullable Doubts doubts;

    @GuardedBy("this")
    private Executor inTerm = _ -> {};

    @GuardedBy("this")
    private boolean ticking;

    private long term;

    SuspicionTask(Consensus consensus, Clock clock, Timers timers, Executor executor) {
        this.consensus = consensus;
        this.clock = clock;
        this.schedule = new TaskSchedule(timers, executor);
    }

    @Override
    public synchronized void start(long newTerm) {
        term = newTerm;
        inTerm = schedule.callbacks();
        doubts = new Doubts();
        for (HealthCheck row : new ListChecksInState(HealthCheck.CRITICAL, Map.of())
                .run(consensus.snapshot())
                .value()) {
            if (Suspicions.isUncertain(row.checkId())) {
                marks.add(CheckKey.of(row));
                doubts.adopt(
                        new CheckKey(row.node(), Suspicions.markedBy(row.checkId())), SHORT_LEASE, clock.nanoTime());
                wake();
            }
        }
    }

    @Override
    public synchronized void stop() {
        schedule.cancel();
        marks.clear();
        doubts = null;
        ticking = false;
    }

    /** Starts or renews a doubt, unless the check has failed or does not exist. */
    public synchronized void raise(CheckKey check, Duration lease) {
        StateSnapshot state = consensus.snapshot();
        if (doubts != null
                && !isSettled(check, state)
                && UsedFeatures.version(state).includes(ClusterVersion.V5)) {
            doubts.raise(check, lease, clock.nanoTime());
            wake();
        }
    }

    /** Ends a doubt after some time, without counting it as false. */
    public synchronized void expireIn(CheckKey check, Duration lease) {
        if (doubts != null) {
            doubts.expireIn(check, lease, clock.nanoTime());
        }
    }

    /** Ends a doubt that has proved wrong. */
    public synchronized void refute(CheckKey check) {
        if (doubts != null) {
            doubts.refute(check, clock.nanoTime());
        }
    }

    boolean holds(CheckKey mark) {
        return marks.contains(mark);
    }

    @GuardedBy("this")
    private void wake() {
        if (!ticking) {
            ticking = true;
            inTerm.execute(this::tick);
        }
    }

    private static boolean isSettled(CheckKey check, StateSnapshot state) {
        HealthCheck row = check.find(state);
        return row == null || row.isCritical();
    }

    private void tick() {
        StateSnapshot state = consensus.snapshot();
        List<CheckKey> doubted;
        synchronized (this) {
            marks.removeIf(mark -> mark.find(state) == null);
            Doubts current = Objects.requireNonNull(doubts);
            doubted = current.counting(check -> isSettled(check, state), clock.nanoTime());
            ticking = !current.isEmpty() || !marks.isEmpty();
            if (!ticking) {
                return;
            }
        }
        List<HealthCheck> wanted = MarkPlan.marks(
                state,
                doubted.stream()
                        .map(check -> Objects.requireNonNull(check.find(state)))
                        .toList());
        Set<CheckKey> kept = wanted.stream().map(CheckKey::of).collect(Collectors.toSet());
        List<HealthCheck> lifted = marks.stream()
                .filter(mark -> !kept.contains(mark))
                .map(mark -> Objects.requireNonNull(mark.find(state)))
                .toList();
        Duration pause = TICK.multipliedBy(Math.min(1 + doubted.size() / DOUBTS_PER_TICK, 10));
        // Deletions get their own command, because a full store rejects one that adds anything.
        if (lifted.isEmpty()) {
            write("set", wanted.stream().filter(row -> CheckKey.of(row).find(state) == null), pause);
        } else {
            write("delete", lifted.stream(), pause);
        }
    }

    private void write(String verb, Stream<HealthCheck> rows, Duration pause) {
        List<HealthCheck> batch = rows.limit(MAX_OPERATIONS).toList();
        if (batch.isEmpty()) {
            schedule.after(pause, this::tick);
            return;
        }
        batch.forEach(row -> marks.add(CheckKey.of(row)));
        List<TxnOp> operations = batch.stream()
                .map(row -> new TxnOp(null, null, null, new TxnCheckOp(verb, row), null))
                .toList();
        Command command = new Command(MessageType.TXN, new TxnRequest("", operations, new WriteRequest("")));
        Executor callbacks = schedule.callbacks();
        consensus
                .apply(command.by(Author.PROBE), term)
                .whenDone(outcome -> callbacks.execute(() -> {
                    String error = Submission.error(outcome);
                    if (!error.isEmpty()) {
                        LOG.atDebug().addKeyValue("error", error).log("failed to update suspect instances");
                    }
                    boolean more = batch.size() == MAX_OPERATIONS;
                    schedule.after(!error.isEmpty() ? RETRY : more ? Duration.ZERO : pause, this::tick);
                }));
    }
}
