package dev.praetor.state.system;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.operator.SystemMetadataRequestCodec;
import dev.praetor.model.replicas.CheckpointCodec;
import dev.praetor.model.request.RestoreRequestCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.table.Transaction;
import java.util.List;

/** The tables and commands that belong to no single feature. */
public final class SystemStateModule {

    /**
     * Writes or deletes a system metadata entry. Returns nothing.
     */
    public static final CommandType SYSTEM_METADATA = CommandType.of(
                    "SYSTEM_METADATA",
                    31,
                    ClusterVersion.BASELINE,
                    SystemMetadataRequestCodec.INSTANCE,
                    new ApplySystemMetadata(),
                    "fsm.system_metadata",
                    SystemMetadataRequest::op)
            .asIgnorable();

    /**
     * One step of a user restore. Returns nothing. Specific to Praetor, with the last number below Consul Enterprise's
     * range. The state machine handles it directly, because it replaces all tables.
     */
    public static final CommandType RESTORE = CommandType.of(
            "RESTORE",
            63,
            ClusterVersion.BASELINE,
            RestoreRequestCodec.INSTANCE,
            SystemStateModule::rejectRestore,
            "raft.fsm.restore");

    /**
     * Marks the state that the servers compare. Returns nothing. It changes nothing, not even the state's index, so
     * it needs no cluster version.
     */
    public static final CommandType CHECKPOINT = CommandType.of(
                    "CHECKPOINT",
                    107,
                    ClusterVersion.BASELINE,
                    CheckpointCodec.INSTANCE,
                    (_, _) -> null,
                    "fsm.checkpoint")
            .asIgnorable();

    public static final StateModule MODULE = new StateModule(
            List.of(TableDescriptor.internal(SystemTables.COUNTERS), TableDescriptor.internal(KeptTables.KEPT)),
            List.of(SYSTEM_METADATA, RESTORE, CHECKPOINT));

    private SystemStateModule() {}

    private static Object rejectRestore(Record request, Transaction transaction) {
        throw new IllegalArgumentException("a restore is not applied within a transaction");
    }
}
