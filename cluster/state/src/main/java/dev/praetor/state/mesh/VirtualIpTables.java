package dev.praetor.state.mesh;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.mesh.FreeVirtualIp;
import dev.praetor.model.mesh.FreeVirtualIpCodec;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.mesh.ServiceVirtualIpCodec;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.Table;

/** The virtual IP tables. Service names are case-insensitive. */
public final class VirtualIpTables {

    public static final Table<ServiceVirtualIp> ASSIGNED = new Table<ServiceVirtualIp>(
                    22,
                    "service-virtual-ips",
                    ClusterVersion.V4,
                    RowCodec.of(ServiceVirtualIpCodec.INSTANCE),
                    row -> key(row.service().peer(), row.service().serviceName().name()),
                    row -> row.raftIndex().modifyIndex())
            .withInterests((change, visitor) -> visitor.accept(
                    VirtualIps.interest(change.row().service().serviceName().name())));

    /** The services that have manual addresses. */
    static final Index<ServiceVirtualIp> WITH_MANUAL_IPS =
            ASSIGNED.index(row -> row.manualIps() == null || row.manualIps().isEmpty()
                    ? null
                    : key(row.service().peer(), row.service().serviceName().name()));

    /** Every service by its IPv4 address, and then by whether that replaces the default one. */
    static final Index<ServiceVirtualIp> BY_IPV4 = ASSIGNED.index(row -> new KeyBuilder()
            .text(row.address())
            .number(row.ipv4().isEmpty() ? 0 : 1)
            .raw(key(row.service().peer(), row.service().serviceName().name()))
            .build());

    /** The services that have an address from a configured IPv6 range. */
    static final Index<ServiceVirtualIp> BY_IPV6 = ASSIGNED.index(row -> row.ipv6()
                    .isEmpty()
            ? null
            : new KeyBuilder()
                    .text(row.ipv6())
                    .raw(key(row.service().peer(), row.service().serviceName().name()))
                    .build());

    /** The counter and, as in Consul, only the offset that was released last. */
    static final Table<FreeVirtualIp> FREE = new Table<>(
            23,
            "free-virtual-ips",
            ClusterVersion.V4,
            RowCodec.of(FreeVirtualIpCodec.INSTANCE),
            row -> freeKey(row.isCounter()),
            _ -> 0);

    /**
     * Has a row once virtual IPs are enabled; its value is whether all earlier registrations have an address. User
     * snapshots omit it, because the cluster that restores one may include servers without virtual IPs.
     */
    static final Table<Boolean> STATUS = new Table<>(
            24,
            "virtual-ip-status",
            ClusterVersion.V4,
            RowCodec.of((complete, out) -> out.bool(complete), MsgpackReader::bool),
            _ -> Scope.LOCAL.prefix(),
            _ -> 0);

    private VirtualIpTables() {}

    static byte[] key(String peer, String service) {
        return new KeyBuilder().name(peer).name(service).build();
    }

    static byte[] freeKey(boolean counter) {
        return new KeyBuilder().number(counter ? 1 : 0).build();
    }
}
