package dev.praetor.migration;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.migration.plan.Call;
import dev.praetor.migration.plan.Migration;
import dev.praetor.migration.plan.MoveRequest;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.migration.ConsulServerStatus;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationRequest;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.model.migration.MigrationStatusBuilder;
import dev.praetor.model.migration.ResolveOptions;
import dev.praetor.model.migration.TakeoverCheck;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.NotLeaderException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds one term's state machine with time and outcomes, and performs each of its calls on a virtual thread.
 * Thread-safe; nothing blocks under its lock.
 */
final class MigrationDriver {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");

    private final ClusterEffects effects;
    private final Clock clock;
    private final Timers timers;
    private final Runnable admitWrites;
    private final long origin;

    @GuardedBy("this")
    private final Migration migration;

    @GuardedBy("this")
    private final Map<Call<?>, Thread> running = new HashMap<>();

    private final Map<Object, PendingReply<MigrationStatus>> waiters = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private Timers.Timeout timer = () -> {};

    @GuardedBy("this")
    private String loggedStep = "";

    @GuardedBy("this")
    private String loggedError = "";

    @GuardedBy("this")
    private String loggedReason = "";

    @GuardedBy("this")
    private @Nullable TakeoverCheck loggedCheck;

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private boolean admitted;

    /** @param admitWrites runs once, when the leader's writes need not wait any longer */
    MigrationDriver(ClusterEffects effects, Clock clock, Timers timers, Runnable admitWrites) {
        this.admitWrites = admitWrites;
        this.effects = effects;
        this.clock = clock;
        this.timers = timers;
        this.origin = clock.nanoTime();
        this.migration = new Migration(effects.self(), effects.record(), 0);
        this.loggedCheck = effects.record().check();
    }

    synchronized MigrationStatus status() {
        return withCurrentServers(migration.status());
    }

    /** Starts or joins an operation, which continues if the reply is canceled. */
    synchronized Reply<MigrationStatus> submit(MoveRequest move, MigrationRequest request) {
        if (closed) {
            throw new NotLeaderException("node is not the leader");
        }
        if (!migration.isBusy()) {
            effects.actFor(request);
        }
        if (!migration.submit(move, now())) {
            throw conflict(
                    "another operation is at the step " + migration.status().step() + "; wait for it to finish");
        }
        return awaitResult();
    }

    /** Starts to put one side in charge, unless it already is. */
    synchronized Reply<MigrationStatus> resolve(boolean keepPraetor) {
        if (closed) {
            throw new NotLeaderException("node is not the leader");
        }
        if (status().phase().equals(keepPraetor ? MigrationRecord.ACTIVE : MigrationRecord.STANDBY)
                && !migration.isBusy()) {
            return Reply.of(status());
        }
        Optional<String> refusal = migration.resolve(keepPraetor, now());
        if (refusal.isPresent()) {
            throw conflict(refusal.get());
        }
        LOG.atWarn()
                .addKeyValue("keep", keepPraetor ? ResolveOptions.PRAETOR : ResolveOptions.CONSUL)
                .log("an operator is resolving the migration; writes that only the other side has will be lost");
        respond(new Outcome.Failure<>(conflict("praetor migrate resolve has interrupted the operation")));
        return awaitResult();
    }

    @GuardedBy("this")
    private Reply<MigrationStatus> awaitResult() {
        Object key = new Object();
        PendingReply<MigrationStatus> reply = new PendingReply<>(() -> waiters.remove(key));
        waiters.put(key, reply);
        dispatch();
        return reply;
    }

    synchronized void advance() {
        if (!closed) {
            migration.advance(now());
            dispatch();
        }
    }

    synchronized void close() {
        closed = true;
        timer.cancel();
        running.values().forEach(Thread::interrupt);
        effects.close();
        respond(new Outcome.Failure<>(
                conflict("Praetor's leader changed; check praetor migrate status, and repeat the command")));
    }

    private synchronized <R> void complete(Call<R> call, Outcome<R> outcome) {
        running.remove(call);
        if (!closed) {
            migration.complete(call, outcome, now());
            dispatch();
        }
    }

    @GuardedBy("this")
    private void dispatch() {
        MigrationStatus result = migration.result();
        log(result);
        if (!admitted && migration.admitsWrites()) {
            admitted = true;
            start(admitWrites);
        }
        running.entrySet().removeIf(entry -> {
            boolean abandoned = !entry.getKey().isAwaited();
            if (abandoned) {
                entry.getValue().interrupt();
            }
            return abandoned;
        });
        migration.takeCalls().forEach(this::perform);
        timer.cancel();
        long next = migration.nextTimer();
        if (next != Long.MAX_VALUE) {
            timer = timers.schedule(Duration.ofMillis(next - now()), this::advance);
        }
        if (!migration.isBusy()) {
            effects.finish();
        }
        if (!migration.isBusy() && !waiters.isEmpty()) {
            respond(
                    result.error().isEmpty()
                            ? new Outcome.Success<>(withCurrentServers(result))
                            : new Outcome.Failure<>(conflict(result.error())));
        }
    }

    @GuardedBy("this")
    private <R> void perform(Call<R> call) {
        running.put(call, start(() -> complete(call, call.perform(effects))));
    }

    private void respond(Outcome<MigrationStatus> outcome) {
        // A reply runs its consumer, which must not happen under the lock.
        waiters.values().forEach(reply -> start(() -> reply.complete(outcome)));
        waiters.clear();
    }

    /** Lists the servers that are in the LAN pool, so that one disappears from the status when it is retired. */
    private MigrationStatus withCurrentServers(MigrationStatus status) {
        List<ConsulServerStatus> servers = effects.serverNames().stream()
                .map(name -> new ConsulServerStatus(
                        name, status.consulServers().contains(new ConsulServerStatus(name, true))))
                .toList();
        return MigrationStatusBuilder.from(status).consulServers(servers).build();
    }

    @GuardedBy("this")
    private void log(MigrationStatus status) {
        if (!status.step().equals(loggedStep) && !status.step().isEmpty()) {
            LOG.atInfo().addKeyValue("step", status.step()).log("started migration step");
        }
        if (!status.error().equals(loggedError) && !status.error().isEmpty()) {
            if (status.phase().equals(MigrationRecord.CONFLICT)) {
                LOG.atError().addKeyValue("error", status.error()).log("stopped accepting writes");
            } else {
                LOG.atWarn().addKeyValue("error", status.error()).log("migration step failed");
            }
        }
        if (!status.methodReason().equals(loggedReason) && !status.method().isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("method", status.method())
                    .addKeyValue("reason", status.methodReason())
                    .log("chose the takeover's method");
        }
        if (status.phase().equals(MigrationRecord.ACTIVE)) {
            logCheck(status.check());
        }
        loggedReason = status.methodReason();
        loggedStep = status.step();
        loggedError = status.error();
    }

    @GuardedBy("this")
    private void logCheck(@Nullable TakeoverCheck check) {
        if (check != null && !check.equals(loggedCheck)) {
            if (check.failed()) {
                LOG.atError()
                        .addKeyValue("error", check.describe())
                        .addKeyValue("fix", TakeoverCheck.ADVICE)
                        .log("failed to verify the takeover");
            } else if (check.result().equals(TakeoverCheck.EQUAL)) {
                LOG.atInfo().addKeyValue("snapshot", check.snapshot()).log("verified the takeover");
            }
        }
        loggedCheck = check;
    }

    private long now() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - origin);
    }

    private static Thread start(Runnable task) {
        return Thread.ofVirtual().name("migration").start(() -> Tasks.run("migration", task));
    }

    private static RpcException conflict(String reason) {
        return new RpcException(ErrorCode.CONFLICT, MigrationStatus.CONFLICT + reason);
    }
}
