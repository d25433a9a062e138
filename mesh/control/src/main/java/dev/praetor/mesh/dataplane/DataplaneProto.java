package dev.praetor.mesh.dataplane;

import static dev.praetor.grpc.proto.Scalar.BOOL;
import static dev.praetor.grpc.proto.Scalar.STRING;

import dev.praetor.grpc.proto.EnumType;
import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.proto.Service.Rpc;
import dev.praetor.grpc.proto.WellKnownTypes;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The messages of the dataplane service (wire-grpc.md section 7.1). */
public final class DataplaneProto {

    private static final ProtoFile FILE =
            new ProtoFile("hashicorp/consul/dataplane.proto", "hashicorp.consul.dataplane");

    record FeaturesRequest() {}

    record FeatureSupport(int featureName, boolean supported) {}

    record FeaturesResponse(List<FeatureSupport> supportedDataplaneFeatures) {}

    record BootstrapRequest(
            @Nullable String nodeId, @Nullable String nodeName, String serviceId, String proxyId) {}

    record BootstrapResponse(
            String service,
            String namespace,
            String partition,
            String datacenter,
            Map<String, Object> config,
            String nodeName,
            List<String> accessLogs,
            String identity) {}

    private static final EnumType FEATURE = FILE.enumType(
            "DataplaneFeatures",
            "DATAPLANE_FEATURES_UNSPECIFIED",
            "DATAPLANE_FEATURES_WATCH_SERVERS",
            "DATAPLANE_FEATURES_EDGE_CERTIFICATE_MANAGEMENT",
            "DATAPLANE_FEATURES_ENVOY_BOOTSTRAP_CONFIGURATION",
            "DATAPLANE_FEATURES_FIPS");

    private static final MessageType<FeatureSupport> FEATURE_SUPPORT =
            FILE.message("DataplaneFeatureSupport", FeatureSupport.class, fields -> {
                fields.field(1, "feature_name", FEATURE);
                fields.field(2, "supported", BOOL);
            });

    static final MessageType<FeaturesRequest> FEATURES_REQUEST =
            FILE.message("GetSupportedDataplaneFeaturesRequest", FeaturesRequest.class, _ -> {});

    static final MessageType<FeaturesResponse> FEATURES_RESPONSE = FILE.message(
            "GetSupportedDataplaneFeaturesResponse",
            FeaturesResponse.class,
            fields -> fields.repeated(1, "supported_dataplane_features", FEATURE_SUPPORT));

    static final MessageType<BootstrapRequest> BOOTSTRAP_REQUEST =
            FILE.message("GetEnvoyBootstrapParamsRequest", BootstrapRequest.class, fields -> {
                fields.oneof("node_spec", 1, "node_id", STRING);
                fields.oneof("node_spec", 2, "node_name", STRING);
                fields.field(3, "service_id", STRING);
                fields.unused(4, "partition", STRING);
                fields.unused(5, "namespace", STRING);
                fields.field(6, "proxy_id", STRING);
            });

    static final MessageType<BootstrapResponse> BOOTSTRAP_RESPONSE =
            FILE.message("GetEnvoyBootstrapParamsResponse", BootstrapResponse.class, fields -> {
                fields.field(2, "service", STRING);
                fields.field(3, "namespace", STRING);
                fields.field(4, "partition", STRING);
                fields.field(5, "datacenter", STRING);
                fields.field(6, "config", WellKnownTypes.STRUCT);
                fields.field(8, "node_name", STRING);
                fields.repeated(9, "access_logs", STRING);
                fields.field(10, "identity", STRING);
            });

    public static final Service SERVICE = FILE.service(
            "DataplaneService",
            Rpc.unary("GetSupportedDataplaneFeatures", FEATURES_REQUEST, FEATURES_RESPONSE),
            Rpc.unary("GetEnvoyBootstrapParams", BOOTSTRAP_REQUEST, BOOTSTRAP_RESPONSE));

    private DataplaneProto() {}
}
