package dev.praetor.state.migration;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.migration.ReplayPosition;
import dev.praetor.model.migration.ReplayPositionCodec;
import dev.praetor.model.migration.ReplayRequest;
import dev.praetor.model.migration.ReplayRequestCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The table and command for replaying Consul's log on a standby. */
public final class ReplayStateModule {
    private static final byte[] KEY = new KeyBuilder().build();

    /** Has a row while the data equals Consul's at some position. A restore removes it. */
    public static final Table<ReplayPosition> POSITION = new Table<>(
            42, "replay-position", ClusterVersion.V4, RowCodec.of(ReplayPositionCodec.INSTANCE), _ -> KEY, _ -> 0);

    /**
     * Returns nothing, or the entry at which the batch stopped. The state machine handles it directly, because it
     * writes at Consul's indexes instead of its own.
     */
    public static final CommandType REPLAY = CommandType.of(
            "REPLAY", 109, ClusterVersion.V4, ReplayRequestCodec.INSTANCE, ReplayStateModule::reject, "fsm.replay");

    public static final StateModule MODULE =
            new StateModule(List.of(TableDescriptor.internal(POSITION)), List.of(REPLAY));

    private ReplayStateModule() {}

    /** Returns the position in Consul's log that the data is at, or null if it is not a replica. */
    public static @Nullable ReplayPosition position(StateReader state) {
        return state.table(POSITION).rows().get(KEY);
    }

    /** Forgets the position, because the cluster is about to accept writes of its own. */
    static void end(Transaction transaction) {
        transaction.remove(POSITION, KEY);
    }

    private static Object reject(ReplayRequest request, Transaction transaction) {
        throw new IllegalArgumentException("only the state machine applies a replay");
    }
}
