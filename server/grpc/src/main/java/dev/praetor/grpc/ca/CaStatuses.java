package dev.praetor.grpc.ca;

import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.error.ErrorCode;

/** Maps CA errors to gRPC statuses. */
final class CaStatuses {

    private CaStatuses() {}

    static Status of(Throwable cause) {
        Status status = RpcStatuses.of(cause);
        String text = status.message();
        return switch (ErrorCode.of(cause)) {
            case CA_NOT_INITIALIZED -> new Status(Code.FAILED_PRECONDITION, "Connect CA is not yet initialized");
            case MESH_DISABLED, FEATURE_UNAVAILABLE -> new Status(Code.FAILED_PRECONDITION, text);
            case INVALID_CSR -> new Status(Code.INVALID_ARGUMENT, text);
            default ->
                status.code() == Code.UNKNOWN ? new Status(Code.INTERNAL, "failed to sign leaf certificate") : status;
        };
    }
}
