package dev.praetor.grpc.catalog;

import static dev.praetor.grpc.catalog.CommonProto.DEFAULT_SCOPE;
import static dev.praetor.grpc.catalog.CommonProto.ENTERPRISE_META;
import static dev.praetor.grpc.catalog.CommonProto.ENVOY_EXTENSION;
import static dev.praetor.grpc.catalog.CommonProto.LOCALITY;
import static dev.praetor.grpc.catalog.CommonProto.RAFT_INDEX;
import static dev.praetor.grpc.proto.Scalar.BOOL;
import static dev.praetor.grpc.proto.Scalar.INT32;
import static dev.praetor.grpc.proto.Scalar.STRING;
import static dev.praetor.grpc.proto.Scalar.UINT32;
import static dev.praetor.grpc.proto.WellKnownTypes.DURATION;
import static dev.praetor.grpc.proto.WellKnownTypes.STRUCT;

import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.model.catalog.AccessLogsConfig;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.catalog.ExposeConfig;
import dev.praetor.model.catalog.ExposePath;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckDefinition;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.PeeringServiceMeta;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.catalog.ServicePort;
import dev.praetor.model.catalog.TransparentProxyConfig;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.catalog.Weights;
import java.util.List;

/** The messages of a service instance (wire-grpc.md section 5.3). */
public final class CatalogProto {

    private static final ProtoFile FILE =
            new ProtoFile("hashicorp/consul/service.proto", "hashicorp.consul.internal.service");

    private record HeaderValue(List<String> value) {}

    private static final MessageType<Node> NODE = FILE.message("Node", Node.class, fields -> {
        fields.field(1, "ID", STRING);
        fields.field(2, "Node", STRING);
        fields.field(3, "Address", STRING);
        fields.field(4, "Datacenter", STRING);
        fields.map(5, "TaggedAddresses", STRING).nullable();
        fields.map(6, "Meta", STRING).nullable();
        fields.field(7, "RaftIndex", RAFT_INDEX);
        fields.field(8, "Partition", STRING);
        fields.field(9, "PeerName", STRING);
        fields.field(10, "Locality", LOCALITY).nullable();
    });

    private static final MessageType<MeshGatewayConfig> MESH_GATEWAY_CONFIG =
            FILE.message("MeshGatewayConfig", MeshGatewayConfig.class, fields -> fields.field(1, "Mode", STRING));

    private static final MessageType<Upstream> UPSTREAM = FILE.message("Upstream", Upstream.class, fields -> {
        fields.field(1, "DestinationType", STRING);
        fields.field(2, "DestinationNamespace", STRING);
        fields.field(3, "DestinationName", STRING);
        fields.field(4, "Datacenter", STRING);
        fields.field(5, "LocalBindAddress", STRING);
        fields.field(6, "LocalBindPort", INT32);
        fields.field(7, "Config", STRUCT).nullable();
        fields.field(8, "MeshGateway", MESH_GATEWAY_CONFIG);
        fields.field(9, "CentrallyConfigured", BOOL);
        fields.field(10, "LocalBindSocketPath", STRING);
        fields.field(11, "LocalBindSocketMode", STRING);
        fields.field(12, "DestinationPartition", STRING);
        fields.field(13, "DestinationPeer", STRING);
    });

    private static final MessageType<ExposePath> EXPOSE_PATH = FILE.message("ExposePath", ExposePath.class, fields -> {
        fields.field(1, "ListenerPort", INT32);
        fields.field(2, "Path", STRING);
        fields.field(3, "LocalPathPort", INT32);
        fields.field(4, "Protocol", STRING);
        fields.field(5, "ParsedFromCheck", BOOL);
    });

    private static final MessageType<ExposeConfig> EXPOSE_CONFIG =
            FILE.message("ExposeConfig", ExposeConfig.class, fields -> {
                fields.field(1, "Checks", BOOL);
                fields.repeated(2, "Paths", EXPOSE_PATH).nullable();
            });

    private static final MessageType<TransparentProxyConfig> TRANSPARENT_PROXY_CONFIG =
            FILE.message("TransparentProxyConfig", TransparentProxyConfig.class, fields -> {
                fields.field(1, "OutboundListenerPort", INT32);
                fields.field(2, "DialedDirectly", BOOL);
            });

    private static final MessageType<AccessLogsConfig> ACCESS_LOGS_CONFIG =
            FILE.message("AccessLogsConfig", AccessLogsConfig.class, fields -> {
                fields.field(1, "Enabled", BOOL);
                fields.field(2, "DisableListenerLogs", BOOL);
                fields.field(3, "Type", STRING);
                fields.field(4, "Path", STRING);
                fields.field(5, "JSONFormat", STRING);
                fields.field(6, "TextFormat", STRING);
            });

    private static final MessageType<ConnectProxyConfig> CONNECT_PROXY_CONFIG =
            FILE.message("ConnectProxyConfig", ConnectProxyConfig.class, fields -> {
                fields.field(1, "DestinationServiceName", STRING);
                fields.field(2, "DestinationServiceID", STRING);
                fields.field(3, "LocalServiceAddress", STRING);
                fields.field(4, "LocalServicePort", INT32);
                fields.field(5, "Config", STRUCT).nullable();
                fields.repeated(6, "Upstreams", UPSTREAM).nullable();
                fields.field(7, "MeshGateway", MESH_GATEWAY_CONFIG);
                fields.field(8, "Expose", EXPOSE_CONFIG);
                fields.field(9, "Mode", STRING);
                fields.field(10, "TransparentProxy", TRANSPARENT_PROXY_CONFIG);
                fields.field(11, "LocalServiceSocketPath", STRING);
                fields.repeated(12, "EnvoyExtensions", ENVOY_EXTENSION).nullable();
                fields.field(13, "AccessLogs", ACCESS_LOGS_CONFIG);
            });

    private static final MessageType<PeeringServiceMeta> PEERING_SERVICE_META =
            FILE.message("PeeringServiceMeta", PeeringServiceMeta.class, fields -> {
                fields.repeated(1, "SNI", STRING);
                fields.repeated(2, "SpiffeID", STRING);
                fields.field(3, "Protocol", STRING);
            });

    private static final MessageType<ServiceConnect> SERVICE_CONNECT =
            FILE.message("ServiceConnect", ServiceConnect.class, fields -> {
                fields.field(1, "Native", BOOL).heldIn("connectNative");
                fields.field(4, "PeerMeta", PEERING_SERVICE_META).nullable();
            });

    static final MessageType<Weights> WEIGHTS = FILE.message("Weights", Weights.class, fields -> {
        fields.field(1, "Passing", INT32);
        fields.field(2, "Warning", INT32);
    });

    static final MessageType<ServiceAddress> SERVICE_ADDRESS =
            FILE.message("ServiceAddress", ServiceAddress.class, fields -> {
                fields.field(1, "Address", STRING);
                fields.field(2, "Port", INT32);
            });

    static final MessageType<ServicePort> SERVICE_PORT = FILE.message("ServicePort", ServicePort.class, fields -> {
        fields.field(1, "Port", INT32);
        fields.field(2, "Name", STRING);
        fields.field(3, "Default", BOOL).heldIn("isDefault");
    });

    private static final MessageType<NodeService> NODE_SERVICE =
            FILE.message("NodeService", NodeService.class, fields -> {
                fields.field(1, "Kind", STRING);
                fields.field(2, "ID", STRING);
                fields.field(3, "Service", STRING);
                fields.repeated(4, "Tags", STRING);
                fields.field(5, "Address", STRING);
                fields.map(6, "Meta", STRING).nullable();
                fields.field(7, "Port", INT32);
                fields.field(8, "Weights", WEIGHTS).nullable();
                fields.field(9, "EnableTagOverride", BOOL);
                fields.field(11, "Proxy", CONNECT_PROXY_CONFIG);
                fields.field(12, "Connect", SERVICE_CONNECT);
                fields.field(13, "LocallyRegisteredAsSidecar", BOOL);
                fields.field(14, "RaftIndex", RAFT_INDEX);
                fields.map(15, "TaggedAddresses", SERVICE_ADDRESS).nullable();
                fields.constant(16, "EnterpriseMeta", ENTERPRISE_META, DEFAULT_SCOPE);
                fields.field(17, "SocketPath", STRING);
                fields.field(18, "PeerName", STRING);
                fields.field(19, "Locality", LOCALITY).nullable();
                fields.repeated(20, "Ports", SERVICE_PORT).nullable();
            });

    private static final MessageType<List<String>> HEADER_VALUE = FILE.message(
                    "HeaderValue", HeaderValue.class, fields -> fields.repeated(1, "Value", STRING))
            .convert(List.class, HeaderValue::new, HeaderValue::value);

    private static final MessageType<HealthCheckDefinition> HEALTH_CHECK_DEFINITION =
            FILE.message("HealthCheckDefinition", HealthCheckDefinition.class, fields -> {
                fields.field(1, "HTTP", STRING);
                fields.field(2, "TLSSkipVerify", BOOL);
                fields.map(3, "Header", HEADER_VALUE).nullable();
                fields.field(4, "Method", STRING);
                fields.field(5, "TCP", STRING);
                fields.field(6, "Interval", DURATION);
                fields.field(7, "Timeout", DURATION);
                fields.field(8, "DeregisterCriticalServiceAfter", DURATION);
                fields.field(9, "OutputMaxSize", UINT32);
                fields.repeated(10, "ScriptArgs", STRING).nullable();
                fields.field(11, "DockerContainerID", STRING);
                fields.field(12, "Shell", STRING);
                fields.field(13, "GRPC", STRING);
                fields.field(14, "GRPCUseTLS", BOOL);
                fields.field(15, "AliasNode", STRING);
                fields.field(16, "AliasService", STRING);
                fields.field(17, "TTL", DURATION);
                fields.field(18, "Body", STRING);
                fields.field(19, "TLSServerName", STRING);
                fields.field(20, "H2PING", STRING);
                fields.field(21, "H2PingUseTLS", BOOL);
                fields.field(22, "DisableRedirects", BOOL);
                fields.field(23, "UDP", STRING);
                fields.field(24, "OSService", STRING);
                fields.field(25, "TCPUseTLS", BOOL);
                fields.field(26, "SessionName", STRING);
            });

    private static final MessageType<HealthCheck> HEALTH_CHECK =
            FILE.message("HealthCheck", HealthCheck.class, fields -> {
                fields.field(1, "Node", STRING);
                fields.field(2, "CheckID", STRING);
                fields.field(3, "Name", STRING);
                fields.field(4, "Status", STRING);
                fields.field(5, "Notes", STRING);
                fields.field(6, "Output", STRING);
                fields.field(7, "ServiceID", STRING);
                fields.field(8, "ServiceName", STRING);
                fields.repeated(9, "ServiceTags", STRING);
                fields.field(10, "Definition", HEALTH_CHECK_DEFINITION);
                fields.field(11, "RaftIndex", RAFT_INDEX);
                fields.field(12, "Type", STRING);
                fields.constant(13, "EnterpriseMeta", ENTERPRISE_META, DEFAULT_SCOPE);
                fields.field(14, "ExposedPort", INT32);
                fields.field(15, "Interval", STRING);
                fields.field(16, "Timeout", STRING);
                fields.field(17, "PeerName", STRING);
            });

    public static final MessageType<CheckServiceNode> CHECK_SERVICE_NODE =
            FILE.message("CheckServiceNode", CheckServiceNode.class, fields -> {
                fields.field(1, "Node", NODE).nullable();
                fields.field(2, "Service", NODE_SERVICE).nullable();
                fields.repeated(3, "Checks", HEALTH_CHECK);
            });

    private CatalogProto() {}
}
