package dev.praetor.server.phase;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.ForwardingConsensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationUpdate;
import dev.praetor.model.migration.ReplayRequest;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.MigrationMethods;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.state.command.Command;
import dev.praetor.state.migration.MigrationStateModule;

/**
 * Rejects writes while Consul may be serving the datacenter. Only the leader accepts proposals, and it has applied all
 * earlier phases, so a follower's outdated phase cannot admit a write. The gate also applies to a server that has lost
 * its {@code migration} setting. Thread-safe.
 */
public final class PhaseGate extends ForwardingConsensus {
    /** Has the code {@link ErrorCode#NO_LEADER}, so agents try another server. */
    public static final String INACTIVE = "No cluster leader: this cluster is not active; until it takes over from"
            + " Consul, its servers need migration.from_consul = true";

    /** Starts the ID of a restore that copies Consul's state. */
    public static final String COPY_PREFIX = "migration-";

    private final boolean migrating;

    /** @param migrating whether the cluster is a standby until it has stored a phase */
    public PhaseGate(Consensus raft, boolean migrating) {
        super(raft);
        this.migrating = migrating;
    }

    /** Returns whether this cluster serves the datacenter. */
    public boolean isActive() {
        StoredMigration stored = MigrationStateModule.read(snapshot());
        return stored == null ? !migrating : stored.isIn(MigrationRecord.ACTIVE);
    }

    /** Returns whether the leader of a term may run the tasks that change data. */
    public boolean runsTasks(long term) {
        StoredMigration stored = MigrationStateModule.read(snapshot());
        return stored == null ? !migrating : stored.isIn(MigrationRecord.ACTIVE) && !stored.holdsIn(term);
    }

    /** Returns whether this server may handle a request with its own state. */
    public <Q> boolean serves(Method<Q, ?> method, Q request) {
        if (isActive() || MigrationMethods.includes(method)) {
            return true;
        }
        if (method.equals(StatusMethods.RAFT_STATS)) {
            // Consul's autopilot would promote a server that responds. Only the relay can tell Consul's calls from
            // Praetor's, so an inactive server without one responds to nobody.
            return migrating;
        }
        return method.routing().kind() != Routing.Kind.LEADER
                || (migrating && method.routing().acceptsStale(request));
    }

    @Override
    public Reply<Submission> apply(Command command, long expectedTerm) {
        return admits(command)
                ? super.apply(command, expectedTerm)
                : Reply.of(new Submission.NotAccepted(ErrorCode.NO_LEADER, INACTIVE));
    }

    private boolean admits(Command command) {
        return switch (command.request()) {
            case MigrationUpdate _ -> true;
            case RestoreRequest step when step.op().equals(RestoreRequest.ABORT) -> true;
            case RestoreRequest step when step.id().startsWith(COPY_PREFIX) -> isStandby();
            case ReplayRequest _ -> isStandby();
            default -> isActive();
        };
    }

    private boolean isStandby() {
        StoredMigration stored = MigrationStateModule.read(snapshot());
        return stored != null && stored.isIn(MigrationRecord.STANDBY);
    }
}
