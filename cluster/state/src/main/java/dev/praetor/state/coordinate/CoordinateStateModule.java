package dev.praetor.state.coordinate;

import dev.praetor.model.coordinate.CoordinateBatchCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import java.util.List;

/** The network coordinate table and command. */
public final class CoordinateStateModule {

    /** Updates node coordinates. Returns nothing. */
    public static final CommandType COORDINATES = CommandType.of(
            "COORDINATES",
            6,
            ClusterVersion.BASELINE,
            CoordinateBatchCodec.INSTANCE,
            new ApplyCoordinateBatch(),
            "fsm.coordinate.batch-update");

    public static final StateModule MODULE = new StateModule(
            List.of(TableDescriptor.exported(CoordinateTables.COORDINATES, new CoordinateRecords())
                    .withIndexRow()),
            List.of(COORDINATES));

    private CoordinateStateModule() {}
}
