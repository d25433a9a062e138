package dev.praetor.grpc.operator;

import static dev.praetor.grpc.proto.Scalar.BOOL;
import static dev.praetor.grpc.proto.Scalar.STRING;

import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.proto.Service.Rpc;

/** The messages of the operator service (wire-grpc.md section 6). */
public final class OperatorProto {

    private static final ProtoFile FILE =
            new ProtoFile("hashicorp/consul/operator.proto", "hashicorp.consul.internal.operator");

    record TransferLeaderRequest(String id) {}

    record TransferLeaderResponse(boolean success) {}

    static final MessageType<TransferLeaderRequest> REQUEST =
            FILE.message("TransferLeaderRequest", TransferLeaderRequest.class, fields -> fields.field(1, "ID", STRING));

    static final MessageType<TransferLeaderResponse> RESPONSE = FILE.message(
            "TransferLeaderResponse", TransferLeaderResponse.class, fields -> fields.field(1, "success", BOOL));

    public static final Service SERVICE =
            FILE.service("OperatorService", Rpc.unary("TransferLeader", REQUEST, RESPONSE));

    private OperatorProto() {}
}
