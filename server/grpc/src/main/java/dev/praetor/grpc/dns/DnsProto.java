package dev.praetor.grpc.dns;

import static dev.praetor.grpc.proto.Scalar.BYTES;

import dev.praetor.grpc.proto.EnumType;
import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.proto.Service.Rpc;

/** The messages of the DNS service (wire-grpc.md section 7.5). */
public final class DnsProto {

    private static final ProtoFile FILE = new ProtoFile("hashicorp/consul/dns.proto", "hashicorp.consul.dns");

    public static final int TCP = 1;
    public static final int UDP = 2;

    public record QueryRequest(byte[] msg, int protocol) {}

    public record QueryResponse(byte[] msg) {}

    public static final EnumType PROTOCOL =
            FILE.enumType("Protocol", "PROTOCOL_UNSET_UNSPECIFIED", "PROTOCOL_TCP", "PROTOCOL_UDP");

    public static final MessageType<QueryRequest> REQUEST = FILE.message("QueryRequest", QueryRequest.class, fields -> {
        fields.field(1, "msg", BYTES);
        fields.field(2, "protocol", PROTOCOL);
    });

    public static final MessageType<QueryResponse> RESPONSE =
            FILE.message("QueryResponse", QueryResponse.class, fields -> fields.field(1, "msg", BYTES));

    public static final Service SERVICE = FILE.service("DNSService", Rpc.unary("Query", REQUEST, RESPONSE));

    private DnsProto() {}
}
