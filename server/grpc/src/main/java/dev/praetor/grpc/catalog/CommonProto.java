package dev.praetor.grpc.catalog;

import static dev.praetor.grpc.proto.Scalar.BOOL;
import static dev.praetor.grpc.proto.Scalar.STRING;
import static dev.praetor.grpc.proto.Scalar.UINT64;
import static dev.praetor.grpc.proto.WellKnownTypes.STRUCT;

import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.model.catalog.EnvoyExtension;
import dev.praetor.model.catalog.Locality;
import dev.praetor.model.request.RaftIndex;

/** The messages that Consul's internal services share (wire-grpc.md section 5.3). */
public final class CommonProto {

    private static final ProtoFile FILE =
            new ProtoFile("hashicorp/consul/common.proto", "hashicorp.consul.internal.common");

    /** Only Consul Enterprise fills this message, but clients assume that it is present. */
    record EnterpriseMeta() {}

    static final EnterpriseMeta DEFAULT_SCOPE = new EnterpriseMeta();

    static final MessageType<EnterpriseMeta> ENTERPRISE_META =
            FILE.message("EnterpriseMeta", EnterpriseMeta.class, fields -> {
                fields.unused(1, "Namespace", STRING);
                fields.unused(2, "Partition", STRING);
            });

    static final MessageType<RaftIndex> RAFT_INDEX = FILE.message("RaftIndex", RaftIndex.class, fields -> {
        fields.field(1, "CreateIndex", UINT64);
        fields.field(2, "ModifyIndex", UINT64);
    });

    public static final MessageType<Locality> LOCALITY = FILE.message("Locality", Locality.class, fields -> {
        fields.field(1, "Region", STRING);
        fields.field(2, "Zone", STRING);
    });

    static final MessageType<EnvoyExtension> ENVOY_EXTENSION =
            FILE.message("EnvoyExtension", EnvoyExtension.class, fields -> {
                fields.field(1, "Name", STRING);
                fields.field(2, "Required", BOOL);
                fields.field(3, "Arguments", STRUCT).nullable();
                fields.field(4, "ConsulVersion", STRING);
                fields.field(5, "EnvoyVersion", STRING);
            });

    private CommonProto() {}
}
