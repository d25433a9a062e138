package dev.praetor.state.lifecycle;

import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.request.DeregisterRequestCodec;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import java.util.List;

/** The catalog tables and commands. The records of a node also carry its services and checks. */
public final class CatalogStateModule {

    /** Registers a node with a service and checks. Returns nothing. */
    public static final CommandType REGISTER = CommandType.of(
            "REGISTER", 0, ClusterVersion.BASELINE, RegisterRequestCodec.INSTANCE, new ApplyRegister(), "fsm.register");

    /** Deregisters a service, check or node. Returns nothing. */
    public static final CommandType DEREGISTER = CommandType.of(
            "DEREGISTER",
            1,
            ClusterVersion.BASELINE,
            DeregisterRequestCodec.INSTANCE,
            new ApplyDeregister(),
            "fsm.deregister");

    public static final StateModule MODULE = new StateModule(
            List.of(
                    TableDescriptor.exported(CatalogTables.NODES, new RegisterRecords())
                            .withIndexRow()
                            .withIndexRows(new CatalogIndexRows()),
                    TableDescriptor.internal(CatalogTables.SERVICES).withIndexRow(),
                    TableDescriptor.internal(CatalogTables.CHECKS).withIndexRow(),
                    TableDescriptor.internal(CatalogTables.SERVICE_NAMES)),
            List.of(REGISTER, DEREGISTER, AgentlessCommands.REGISTER, AgentlessCommands.PRUNE));

    private CatalogStateModule() {}
}
