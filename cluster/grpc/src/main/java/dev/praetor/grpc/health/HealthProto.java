package dev.praetor.grpc.health;

import static dev.praetor.grpc.proto.Scalar.STRING;

import dev.praetor.grpc.proto.EnumType;
import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.proto.Service.Rpc;

/** The messages of the standard gRPC health service, which the agent both serves and calls. */
public final class HealthProto {

    private static final ProtoFile FILE = new ProtoFile("grpc/health/v1/health.proto", "grpc.health.v1");

    public static final int SERVING = 1;
    static final int SERVICE_UNKNOWN = 3;

    public record HealthCheckRequest(String service) {}

    public record HealthCheckResponse(int status) {}

    public static final EnumType SERVING_STATUS =
            FILE.enumType("ServingStatus", "UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN");

    public static final MessageType<HealthCheckRequest> REQUEST =
            FILE.message("HealthCheckRequest", HealthCheckRequest.class, fields -> fields.field(1, "service", STRING));

    public static final MessageType<HealthCheckResponse> RESPONSE = FILE.message(
            "HealthCheckResponse", HealthCheckResponse.class, fields -> fields.field(1, "status", SERVING_STATUS));

    public static final Service SERVICE =
            FILE.service("Health", Rpc.unary("Check", REQUEST, RESPONSE), Rpc.serverStream("Watch", REQUEST, RESPONSE));

    private HealthProto() {}
}
