package dev.praetor.server.replication;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.server.failing.Failures;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.TaskSchedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates one kind of object from the primary datacenter in rounds while this server is the leader (semantics.md
 * 11.12). State is owned by the leader's executor.
 */
public final class Replicator<S, R> implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.replication");

    /** How often to check for a replication token. */
    private static final Duration TOKEN_POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * How often to check whether the primary datacenter has been discovered. A new server may become leader before it
     * joins the WAN pool.
     */
    private static final Duration DISCOVERY_POLL_INTERVAL = Duration.ofMillis(100);

    private final ReplicatedKind<S, R> kind;
    private final ReplicationTools tools;
    private final boolean needsToken;
    private final LongFunction<Pacing> initialPacing;
    private final RoundObserver observer;
    private final Failures failures;

    private final TaskSchedule schedule;

    private long term;
    private Pacing pacing;
    private Progress progress = Progress.UNKNOWN;

    private @Nullable Reply<Round.Result<R>> round;

    /**
     * @param needsToken whether replication requires a replication token
     * @param initialPacing creates a new leader's initial pacing from the monotonic time
     */
    public Replicator(
            ReplicatedKind<S, R> kind,
            ReplicationTools tools,
            boolean needsToken,
            LongFunction<Pacing> initialPacing,
            RoundObserver observer) {
        this.kind = kind;
        this.tools = tools;
        this.schedule = new TaskSchedule(tools.timers(), tools.executor());
        this.needsToken = needsToken;
        this.initialPacing = initialPacing;
        this.observer = observer;
        this.failures = tools.failingEntries().of("replication");
        this.pacing = initialPacing.apply(now());
    }

    private long now() {
        return tools.clock().nanoTime();
    }

    @Override
    public void start(long newTerm) {
        term = newTerm;
        progress = Progress.UNKNOWN;
        pacing = initialPacing.apply(now());
        begin();
    }

    private void begin() {
        String secret = tools.settings().token().get();
        if (needsToken && secret.isEmpty()) {
            tools.failures().record(kind.metric(), "the leader has no replication token");
            tools.observer().replicationStopped(kind.metric());
            beginAfter(TOKEN_POLL_INTERVAL);
            return;
        }
        if (!kind.isReady(tools.consensus().snapshot())) {
            beginAfter(DISCOVERY_POLL_INTERVAL);
            return;
        }
        pacing = pacing.started(now());
        Executor callbacks = schedule.callbacks();
        Reply<Round.Result<R>> requested = new Round<>(kind, tools, failures, term, secret, progress).run();
        round = requested;
        requested.whenDone(outcome -> callbacks.execute(() -> onRoundFinished(outcome)));
    }

    private void onRoundFinished(Outcome<Round.Result<R>> outcome) {
        switch (outcome) {
            case Outcome.Success<Round.Result<R>>(Round.Result<R> result) -> {
                progress = result.progress();
                pacing = pacing.succeeded();
                report(result);
            }
            case Outcome.Failure<Round.Result<R>>(Throwable cause) -> {
                progress = Progress.UNKNOWN;
                pacing = pacing.failed();
                String message = String.valueOf(cause.getMessage());
                reportFailure(message);
                LOG.atWarn()
                        .addKeyValue("error", message)
                        .log("{} replication error (will retry if still leader)", kind.name());
            }
        }
        Duration delay = pacing.untilNext(now());
        if (tools.primary().isKnown()) {
            beginAfter(delay);
        } else {
            beginWhenDiscovered(now() + delay.toNanos());
        }
    }

    /** The reported index promises that everything up to it is replicated, so it waits for the failing objects. */
    private void report(Round.Result<R> result) {
        List<String> failing = new ArrayList<>(result.postponed());
        result.rejected().forEach(rejection -> failing.add(rejection.change().key()));
        failures.retain(failing);
        for (RoundWrites.Rejection<R> rejection : result.rejected()) {
            Change<R> change = rejection.change();
            failures.failed(change.key(), change.version(), kind.subject(change.key()), rejection.error());
        }
        if (failing.isEmpty()) {
            tools.failures().clear(kind.metric());
            observer.succeeded(progress.listed());
            tools.observer().replicated(kind.metric(), progress.listed());
        } else {
            // Reading the status needs no token, so it names no object.
            reportFailure("only " + failing.size() + (failing.size() == 1 ? " entry" : " entries")
                    + " cannot be stored; see the \"entries\" check of praetor doctor");
        }
    }

    private void reportFailure(String message) {
        observer.failed(message);
        tools.failures().record(kind.metric(), message);
        tools.observer().replicationFailed(kind.metric());
    }

    /** Starts a round as soon as the primary datacenter is discovered, or at the deadline. */
    private void beginWhenDiscovered(long deadlineNanos) {
        if (tools.primary().isKnown() || now() - deadlineNanos >= 0) {
            begin();
        } else {
            schedule.after(DISCOVERY_POLL_INTERVAL, () -> beginWhenDiscovered(deadlineNanos));
        }
    }

    private void beginAfter(Duration delay) {
        schedule.after(delay, this::begin);
    }

    @Override
    public void stop() {
        schedule.cancel();
        tools.observer().replicationStopped(kind.metric());
        tools.failures().clear(kind.metric());
        failures.clear();
        if (round != null) {
            round.cancel();
        }
    }
}
