package dev.praetor.state.mesh;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.mesh.EnableVirtualIpsRequestCodec;
import dev.praetor.model.mesh.ServiceVirtualIpCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.snapshot.format.RecordType;
import java.util.List;

/** The virtual IP tables and commands. */
public final class VirtualIpStateModule {

    public static final CommandType MANUAL_VIRTUAL_IPS = CommandType.of(
                    "UPDATE_VIRTUAL_IP",
                    43,
                    ClusterVersion.V4,
                    ServiceVirtualIpCodec.INSTANCE,
                    new ApplyManualVirtualIps(),
                    "fsm.virtual_ip")
            .loading(Feature.MESH);

    /** Consul has no such command. */
    public static final CommandType ENABLE_VIRTUAL_IPS = CommandType.of(
                    "ENABLE_VIRTUAL_IPS",
                    110,
                    ClusterVersion.V4,
                    EnableVirtualIpsRequestCodec.INSTANCE,
                    new ApplyEnableVirtualIps(),
                    "fsm.enable_virtual_ips")
            .loading(Feature.MESH);

    public static final StateModule MODULE = new StateModule(
            List.of(
                    TableDescriptor.exported(VirtualIpTables.ASSIGNED, new VirtualIpRecords())
                            .loadedWith(Feature.MESH),
                    TableDescriptor.exported(VirtualIpTables.FREE, RecordType.FREE_VIRTUAL_IP)
                            .loadedWith(Feature.MESH),
                    TableDescriptor.internal(VirtualIpTables.STATUS)),
            List.of(MANUAL_VIRTUAL_IPS, ENABLE_VIRTUAL_IPS));

    private VirtualIpStateModule() {}
}
