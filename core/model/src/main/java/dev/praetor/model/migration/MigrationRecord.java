package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The phase of a migration, with the facts that a new leader needs to continue it.
 *
 * @param term Consul's Raft term
 * @param pauseMs the duration of the last write pause
 * @param index the position in Consul's log at which the state was copied
 * @param check the last takeover's final check; null if Consul is in charge, or none was stored
 */
@GoStruct("MigrationRecord")
public record MigrationRecord(
        String phase,
        long term,
        long pauseMs,
        long index,
        List<ConsulServerLog> servers,
        @OmitEmpty @Nullable TakeoverCheck check) {
    /** Consul serves the datacenter. */
    public static final String STANDBY = "standby";

    /** The state is copied, and Consul's servers may have lost their votes. */
    public static final String SEALING = "sealing";

    /** Praetor serves the datacenter. */
    public static final String ACTIVE = "active";

    /** The state is copied back, and Consul's servers may have regained their votes. */
    public static final String UNSEALING = "unsealing";

    /** Both clusters may have writes that the other lacks, and Praetor waits for the operator. */
    public static final String CONFLICT = "conflict";

    public static final String CONFLICT_ADVICE = "Consul may have accepted writes of its own, so Praetor accepts none."
            + " Choose a side with: praetor migrate resolve -keep=consul or -keep=praetor";

    public static final MigrationRecord INITIAL = new MigrationRecord(STANDBY, 0, 0, 0, List.of());

    public MigrationRecord(String phase, long term, long pauseMs, long index, @Nullable List<ConsulServerLog> servers) {
        this(phase, term, pauseMs, index, servers, null);
    }

    public MigrationRecord(
            String phase,
            long term,
            long pauseMs,
            long index,
            @Nullable List<ConsulServerLog> servers,
            @Nullable TakeoverCheck check) {
        this.phase = phase;
        this.term = term;
        this.pauseMs = pauseMs;
        this.index = index;
        this.servers = servers == null ? List.of() : List.copyOf(servers);
        this.check = check;
    }

    public MigrationRecord withPhase(String next) {
        MigrationRecord moved =
                new MigrationRecord(next, term, pauseMs, index, servers, next.equals(STANDBY) ? null : check);
        return next.equals(CONFLICT) ? moved.interruptCheck("a conflict interrupted the check") : moved;
    }

    public MigrationRecord withServers(List<ConsulServerLog> next) {
        return new MigrationRecord(phase, term, pauseMs, index, next, check);
    }

    public MigrationRecord withCheck(TakeoverCheck next) {
        return new MigrationRecord(phase, term, pauseMs, index, servers, next);
    }

    /** Returns a copy in which a pending check has ended without a comparison. */
    public MigrationRecord interruptCheck(String reason) {
        return check == null ? this : withCheck(check.finish(TakeoverCheck.UNCHECKED, reason));
    }
}
