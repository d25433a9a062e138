package dev.praetor.grpc.reflection;

import dev.praetor.grpc.reflection.ProtoFile.Choice;
import dev.praetor.grpc.reflection.ProtoFile.Field;
import dev.praetor.grpc.reflection.ProtoFile.Kind;
import dev.praetor.grpc.reflection.ProtoFile.Message;
import dev.praetor.grpc.reflection.ProtoFile.Rpc;
import dev.praetor.grpc.reflection.ProtoFile.Service;
import java.util.List;

/** The descriptors of the services on the gRPC ports (wire-grpc.md sections 6 and 7). */
final class Definitions {

    private static final ProtoFile ACL = new ProtoFile(
            "hashicorp/consul/acl.proto",
            "hashicorp.consul.acl",
            List.of(
                    new Message(
                            "LoginRequest",
                            "meta",
                            List.of(
                                    text("auth_method", 1),
                                    text("bearer_token", 2),
                                    new Field("meta", 3, Kind.MESSAGE, "LoginRequest.MetaEntry", true),
                                    text("namespace", 4),
                                    text("partition", 5),
                                    text("datacenter", 6))),
                    message("LoginResponse", new Field("token", 1, Kind.MESSAGE, "LoginToken", false)),
                    message("LoginToken", text("accessor_id", 1), text("secret_id", 2)),
                    message("LogoutRequest", text("token", 1), text("datacenter", 2)),
                    message("LogoutResponse")),
            List.of(),
            List.of(new Service("ACLService", List.of(simple("Login"), simple("Logout")))));

    private static final ProtoFile SERVERS = new ProtoFile(
            "hashicorp/consul/serverdiscovery.proto",
            "hashicorp.consul.serverdiscovery",
            List.of(
                    message("WatchServersRequest", new Field("wan", 1, Kind.FLAG, "", false)),
                    message("WatchServersResponse", new Field("servers", 1, Kind.MESSAGE, "Server", true)),
                    message("Server", text("id", 1), text("address", 2), text("version", 3))),
            List.of(),
            List.of(new Service(
                    "ServerDiscoveryService",
                    List.of(new Rpc("WatchServers", "WatchServersRequest", false, "WatchServersResponse", true)))));

    private static final ProtoFile DNS = new ProtoFile(
            "hashicorp/consul/dns.proto",
            "hashicorp.consul.dns",
            List.of(
                    message(
                            "QueryRequest",
                            new Field("msg", 1, Kind.BYTES, "", false),
                            new Field("protocol", 2, Kind.CHOICE, "Protocol", false)),
                    message("QueryResponse", new Field("msg", 1, Kind.BYTES, "", false))),
            List.of(new Choice("Protocol", List.of("PROTOCOL_UNSET_UNSPECIFIED", "PROTOCOL_TCP", "PROTOCOL_UDP"))),
            List.of(new Service("DNSService", List.of(simple("Query")))));

    private static final ProtoFile OPERATOR = new ProtoFile(
            "hashicorp/consul/operator.proto",
            "hashicorp.consul.internal.operator",
            List.of(
                    message("TransferLeaderRequest", text("ID", 1)),
                    message("TransferLeaderResponse", new Field("success", 1, Kind.FLAG, "", false))),
            List.of(),
            List.of(new Service("OperatorService", List.of(simple("TransferLeader")))));

    private static final ProtoFile HEALTH = new ProtoFile(
            "grpc/health/v1/health.proto",
            "grpc.health.v1",
            List.of(
                    message("HealthCheckRequest", text("service", 1)),
                    message("HealthCheckResponse", new Field("status", 1, Kind.CHOICE, "ServingStatus", false))),
            List.of(new Choice("ServingStatus", List.of("UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN"))),
            List.of(new Service(
                    "Health",
                    List.of(
                            new Rpc("Check", "HealthCheckRequest", false, "HealthCheckResponse", false),
                            new Rpc("Watch", "HealthCheckRequest", false, "HealthCheckResponse", true)))));

    static final List<ProtoFile> ALL =
            List.of(ACL, SERVERS, DNS, OPERATOR, HEALTH, reflection("v1"), reflection("v1alpha"));

    private Definitions() {}

    private static ProtoFile reflection(String version) {
        return new ProtoFile(
                "grpc/reflection/" + version + "/reflection.proto",
                "grpc.reflection." + version,
                List.of(
                        message(
                                "ServerReflectionRequest",
                                text("host", 1),
                                text("file_by_filename", 3),
                                text("file_containing_symbol", 4),
                                text("list_services", 7)),
                        message(
                                "ServerReflectionResponse",
                                text("valid_host", 1),
                                new Field("original_request", 2, Kind.MESSAGE, "ServerReflectionRequest", false),
                                new Field("file_descriptor_response", 4, Kind.MESSAGE, "FileDescriptorResponse", false),
                                new Field("list_services_response", 6, Kind.MESSAGE, "ListServiceResponse", false),
                                new Field("error_response", 7, Kind.MESSAGE, "ErrorResponse", false)),
                        message("FileDescriptorResponse", new Field("file_descriptor_proto", 1, Kind.BYTES, "", true)),
                        message("ListServiceResponse", new Field("service", 1, Kind.MESSAGE, "ServiceResponse", true)),
                        message("ServiceResponse", text("name", 1)),
                        message(
                                "ErrorResponse",
                                new Field("error_code", 1, Kind.NUMBER, "", false),
                                text("error_message", 2))),
                List.of(),
                List.of(new Service(
                        "ServerReflection",
                        List.of(new Rpc(
                                "ServerReflectionInfo",
                                "ServerReflectionRequest",
                                true,
                                "ServerReflectionResponse",
                                true)))));
    }

    private static Message message(String name, Field... fields) {
        return new Message(name, "", List.of(fields));
    }

    private static Field text(String name, int number) {
        return new Field(name, number, Kind.TEXT, "", false);
    }

    /** Returns a unary method whose request and response types are named after it. */
    private static Rpc simple(String name) {
        return new Rpc(name, name + "Request", false, name + "Response", false);
    }
}
