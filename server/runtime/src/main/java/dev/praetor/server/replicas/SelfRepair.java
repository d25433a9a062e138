package dev.praetor.server.replicas;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.task.Tasks;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.model.replicas.ReplicaResult;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.migration.MigrationStateModule;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives up this server's data once it differs from the majority. Thread-safe.
 *
 * <p>The hashes can be minutes old, so the server first requests them again, from the current members. It reports itself
 * as not ready before it does, so two servers can never each count on the other for the quorum. It then waits until the
 * majority has recorded the difference, and until an agreeing server leads, because a repair copies the leader's data.
 */
final class SelfRepair {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.replicas");

    /** How long to wait for the other servers' verdicts and for a handover. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(15);

    private final ServerContext context;
    private final Consensus consensus;
    private final String self;
    private final Peers peers;
    private final RepairLimit limit;
    private final Executor disk;
    private final AtomicBoolean pending = new AtomicBoolean();

    private record Attempt(String checkpoint, String reason, long deadlineNanos) {}

    SelfRepair(ServerContext context, Peers peers, RepairLimit limit) {
        this.context = context;
        this.peers = peers;
        this.limit = limit;
        consensus = context.consensus();
        self = context.settings().nodeId();
        disk = context.settings().dataDirectory() == null ? Runnable::run : Thread::startVirtualThread;
    }

    boolean isPending() {
        return pending.get();
    }

    /** Acts on this server's result in a comparison. */
    void consider(HashJob job, ReplicaResult own) {
        if (own.is(ReplicaResult.AGREES)) {
            disk.execute(this::recordAgreement);
        } else if (own.is(ReplicaResult.DIFFERS) && pending.compareAndSet(false, true)) {
            String reason = "its state differs from the majority's at index " + job.index() + " in: "
                    + String.join(", ", own.tables());
            confirmSoon(new Attempt(job.checkpoint(), reason, context.clock().nanoTime() + MAX_WAIT.toNanos()));
        }
    }

    private void confirmSoon(Attempt attempt) {
        context.timers().schedule(Peers.POLL_INTERVAL, () -> run(() -> confirm(attempt)));
    }

    private void confirm(Attempt attempt) {
        peers.survey(attempt.checkpoint())
                .whenDone(outcome -> run(() -> decide(
                        attempt,
                        new Verdict(
                                outcome instanceof Outcome.Success<List<Replica>>(List<Replica> replicas)
                                        ? replicas
                                        : List.of()))));
    }

    /** A step that throws must not leave the repair pending forever. */
    private void run(Runnable step) {
        context.tools().leaderExecutor().execute(() -> {
            try {
                step.run();
            } catch (RuntimeException cause) {
                pending.set(false);
                Tasks.failed("replica_repair", cause);
            }
        });
    }

    private void decide(Attempt attempt, Verdict verdict) {
        String leader = consensus.leadership().leaderId();
        boolean allowed = verdict.allowsRepairOf(self);
        boolean leaderAgrees =
                verdict.majority().stream().anyMatch(voter -> voter.id().equals(leader));
        boolean recorded =
                verdict.majority().stream().allMatch(voter -> voter.response().concluded());
        boolean late = context.clock().nanoTime() - attempt.deadlineNanos() >= 0;
        if (isMigrating()) {
            giveUp("a migration is in progress");
        } else if (allowed && (late ? leaderAgrees || leader.equals(self) : leaderAgrees && recorded)) {
            // A leader that could not hand over leaves anyway, and the others elect a new one.
            disk.execute(() -> repair(attempt.reason()));
        } else if (late) {
            giveUp(
                    allowed
                            ? "the leader is not one of the agreeing servers"
                            : "the agreeing servers are no longer a working quorum");
        } else if (allowed && leader.equals(self)) {
            Replica successor = verdict.majority().stream()
                    .filter(Replica::isWorking)
                    .findFirst()
                    .orElseThrow();
            consensus.transferLeadership(successor.id()).whenDone(_ -> confirmSoon(attempt));
        } else {
            confirmSoon(attempt);
        }
    }

    private boolean isMigrating() {
        StoredMigration stored = MigrationStateModule.read(consensus.snapshot());
        return stored != null
                && (!stored.isIn(MigrationRecord.ACTIVE)
                        || stored.holdsIn(consensus.leadership().term()));
    }

    private void repair(String reason) {
        try {
            limit.acquire(context.clock().wallMillis());
            consensus.repair(reason);
        } catch (IOException cause) {
            consensus.halt("stopping this server, because " + reason + "; cannot repair it: " + cause.getMessage());
        }
    }

    private void giveUp(String obstacle) {
        LOG.error("not repairing this server, although its state differs from the majority's: {}", obstacle);
        pending.set(false);
    }

    private void recordAgreement() {
        try {
            limit.agreed(context.clock().wallMillis());
        } catch (IOException cause) {
            LOG.warn("failed to reset the count of this server's repairs: {}", cause.getMessage());
        }
    }
}
