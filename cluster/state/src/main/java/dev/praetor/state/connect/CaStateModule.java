package dev.praetor.state.connect;

import dev.praetor.model.connect.CALeafRequest;
import dev.praetor.model.connect.CALeafRequestCodec;
import dev.praetor.model.connect.CARequest;
import dev.praetor.model.connect.CARequestCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.snapshot.format.RecordType;
import java.util.List;

/** The CA's tables and commands. */
public final class CaStateModule {

    /** Replaces the CA's state. Returns whether the request's index was {@linkplain CaTables#version current}. */
    public static final CommandType CONNECT_CA = CommandType.of(
                    "CONNECT_CA",
                    13,
                    ClusterVersion.V4,
                    CARequestCodec.INSTANCE,
                    new ApplyCaRequest(),
                    "fsm.ca",
                    CARequest::op)
            .loading(Feature.MESH);

    /** Changes nothing, and returns its index as a {@code Long}. */
    public static final CommandType CONNECT_CA_LEAF = CommandType.of(
                    "CONNECT_CA_LEAF",
                    21,
                    ClusterVersion.V4,
                    CALeafRequestCodec.INSTANCE,
                    (_, transaction) -> transaction.index(),
                    "fsm.ca.leaf",
                    CALeafRequest::op)
            .loading(Feature.MESH);

    public static final StateModule MODULE = new StateModule(
            List.of(
                    TableDescriptor.exported(CaTables.ROOTS, RecordType.CONNECT_CA)
                            .loadedWith(Feature.MESH)
                            .withIndexRow(),
                    TableDescriptor.exported(CaTables.CONFIG, RecordType.CONNECT_CA_CONFIG)
                            .loadedWith(Feature.MESH),
                    TableDescriptor.exported(CaTables.PROVIDER_STATES, RecordType.CONNECT_CA_PROVIDER_STATE)
                            .loadedWith(Feature.MESH)
                            .withIndexRow()),
            List.of(CONNECT_CA, CONNECT_CA_LEAF));

    private CaStateModule() {}
}
