package dev.praetor.grpc.catalog;

import static dev.praetor.grpc.catalog.CommonProto.DEFAULT_SCOPE;
import static dev.praetor.grpc.catalog.CommonProto.ENTERPRISE_META;
import static dev.praetor.grpc.catalog.CommonProto.LOCALITY;
import static dev.praetor.grpc.proto.Scalar.BOOL;
import static dev.praetor.grpc.proto.Scalar.INT32;
import static dev.praetor.grpc.proto.Scalar.STRING;

import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;

/**
 * The fields of {@link CatalogProto} that a peer sees of an ordinary instance: no indexes, proxy settings or check
 * definitions. For encoding only.
 */
public final class PlainInstanceProto {

    private static final ProtoFile FILE =
            new ProtoFile("hashicorp/consul/service.proto", "hashicorp.consul.internal.service");

    private static final MessageType<Node> NODE = FILE.message("Node", Node.class, fields -> {
        fields.field(1, "ID", STRING);
        fields.field(2, "Node", STRING);
        fields.field(3, "Address", STRING);
        fields.field(4, "Datacenter", STRING);
        fields.map(5, "TaggedAddresses", STRING).nullable();
        fields.map(6, "Meta", STRING).nullable();
        fields.field(10, "Locality", LOCALITY).nullable();
    });

    private static final MessageType<NodeService> SERVICE = FILE.message("NodeService", NodeService.class, fields -> {
        fields.field(2, "ID", STRING);
        fields.field(3, "Service", STRING);
        fields.repeated(4, "Tags", STRING);
        fields.field(5, "Address", STRING);
        fields.map(6, "Meta", STRING).nullable();
        fields.field(7, "Port", INT32);
        fields.field(8, "Weights", CatalogProto.WEIGHTS).nullable();
        fields.field(9, "EnableTagOverride", BOOL);
        fields.map(15, "TaggedAddresses", CatalogProto.SERVICE_ADDRESS).nullable();
        fields.constant(16, "EnterpriseMeta", ENTERPRISE_META, DEFAULT_SCOPE);
        fields.field(17, "SocketPath", STRING);
        fields.field(19, "Locality", LOCALITY).nullable();
        fields.repeated(20, "Ports", CatalogProto.SERVICE_PORT).nullable();
    });

    private static final MessageType<HealthCheck> CHECK = FILE.message("HealthCheck", HealthCheck.class, fields -> {
        fields.field(1, "Node", STRING);
        fields.field(2, "CheckID", STRING);
        fields.field(3, "Name", STRING);
        fields.field(4, "Status", STRING);
        fields.field(7, "ServiceID", STRING);
        fields.field(8, "ServiceName", STRING);
        fields.constant(13, "EnterpriseMeta", ENTERPRISE_META, DEFAULT_SCOPE);
    });

    public static final MessageType<CheckServiceNode> INSTANCE =
            FILE.message("CheckServiceNode", CheckServiceNode.class, fields -> {
                fields.field(1, "Node", NODE).nullable();
                fields.field(2, "Service", SERVICE).nullable();
                fields.repeated(3, "Checks", CHECK);
            });

    private PlainInstanceProto() {}
}
