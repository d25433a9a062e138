package dev.praetor.grpc.discovery;

import static dev.praetor.grpc.proto.Scalar.BOOL;
import static dev.praetor.grpc.proto.Scalar.STRING;

import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.proto.Service.Rpc;
import java.util.List;

/** The messages of the server discovery service (wire-grpc.md section 7.2). */
public final class DiscoveryProto {

    private static final ProtoFile FILE =
            new ProtoFile("hashicorp/consul/serverdiscovery.proto", "hashicorp.consul.serverdiscovery");

    record WatchServersRequest(boolean wan) {}

    record Server(String id, String address, String version) {}

    record WatchServersResponse(List<Server> servers) {}

    private static final MessageType<Server> SERVER = FILE.message("Server", Server.class, fields -> {
        fields.field(1, "id", STRING);
        fields.field(2, "address", STRING);
        fields.field(3, "version", STRING);
    });

    static final MessageType<WatchServersRequest> REQUEST =
            FILE.message("WatchServersRequest", WatchServersRequest.class, fields -> fields.field(1, "wan", BOOL));

    static final MessageType<WatchServersResponse> RESPONSE = FILE.message(
            "WatchServersResponse", WatchServersResponse.class, fields -> fields.repeated(1, "servers", SERVER));

    public static final Service SERVICE =
            FILE.service("ServerDiscoveryService", Rpc.serverStream("WatchServers", REQUEST, RESPONSE));

    private DiscoveryProto() {}
}
