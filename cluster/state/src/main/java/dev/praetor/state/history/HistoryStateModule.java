package dev.praetor.state.history;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.history.EraseRequest;
import dev.praetor.model.history.EraseRequestCodec;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.system.ApplySystemMetadata;
import dev.praetor.state.table.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The log command of the history journal. The journal itself is not part of the replicated state. */
public final class HistoryStateModule {

    private static final String LAST_ERASURE = "praetor/history/erased";

    /** Tells every server to erase past values from its journal. Returns nothing. */
    public static final CommandType ERASE_HISTORY = CommandType.of(
            "ERASE_HISTORY",
            119,
            ClusterVersion.V4,
            EraseRequestCodec.INSTANCE,
            HistoryStateModule::erase,
            "fsm.erase_history");

    /** The same for objects other than keys. An earlier release would ignore the kind, and erase keys. */
    public static final CommandType ERASE_OBJECT_HISTORY = CommandType.of(
            "ERASE_OBJECT_HISTORY",
            99,
            ClusterVersion.V5,
            EraseRequestCodec.INSTANCE,
            HistoryStateModule::erase,
            "fsm.erase_history");

    public static final StateModule MODULE = new StateModule(List.of(), List.of(ERASE_HISTORY, ERASE_OBJECT_HISTORY));

    private HistoryStateModule() {}

    /** Writes a row, because commit listeners see only the commands that change the state. */
    private static @Nullable Object erase(EraseRequest request, Transaction transaction) {
        SystemMetadataEntry entry =
                new SystemMetadataEntry(LAST_ERASURE, Long.toString(transaction.index()), new RaftIndex(0, 0));
        return new ApplySystemMetadata()
                .apply(
                        new SystemMetadataRequest("", SystemMetadataRequest.UPSERT, entry, new WriteRequest("")),
                        transaction);
    }
}
