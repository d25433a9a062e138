package dev.praetor.state.federation;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.federation.FederationStateRequestCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.snapshot.format.RecordType;
import java.util.List;

/** The federation state table and command. */
public final class FederationStateModule {

    /**
     * Writes or deletes a federation state. Returns {@code true}.
     */
    public static final CommandType FEDERATION_STATE = CommandType.of(
                    "FEDERATION_STATE",
                    30,
                    ClusterVersion.BASELINE,
                    FederationStateRequestCodec.INSTANCE,
                    new ApplyFederationState(),
                    "fsm.federation_state",
                    FederationStateRequest::op)
            .asIgnorable();

    public static final StateModule MODULE = new StateModule(
            List.of(TableDescriptor.exported(FederationTables.STATES, RecordType.FEDERATION_STATE)
                    .withIndexRow()),
            List.of(FEDERATION_STATE));

    private FederationStateModule() {}
}
