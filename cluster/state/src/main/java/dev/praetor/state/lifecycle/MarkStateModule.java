package dev.praetor.state.lifecycle;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.request.TombstoneRequest;
import dev.praetor.model.request.TombstoneRequestCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.system.SystemTables;
import java.util.List;

/** The tables that track deletions and query indexes, and the command that reaps them. */
public final class MarkStateModule {

    /** Reaps tombstones. Returns nothing. */
    public static final CommandType TOMBSTONE = CommandType.of(
            "TOMBSTONE",
            5,
            ClusterVersion.BASELINE,
            TombstoneRequestCodec.INSTANCE,
            new ReapTombstones(),
            "fsm.tombstone",
            TombstoneRequest::op);

    public static final StateModule MODULE = new StateModule(
            List.of(TableDescriptor.internal(SystemTables.MARKS), TableDescriptor.internal(SystemTables.EXTINCTIONS)),
            List.of(TOMBSTONE));

    private MarkStateModule() {}
}
