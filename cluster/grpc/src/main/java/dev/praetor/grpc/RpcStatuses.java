package dev.praetor.grpc;

import dev.praetor.grpc.Status.Code;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.protocol.RpcException;

/**
 * Maps RPC errors to gRPC statuses. Consul reports most errors as UNKNOWN, which its agents retry for several seconds.
 * A specific code makes them report the error immediately (wire-grpc.md section 3.3).
 */
public final class RpcStatuses {

    private RpcStatuses() {}

    /** Returns the status for a failure. The message of an internal error is not sent to the client. */
    public static Status of(Throwable cause) {
        if (!(cause instanceof RpcException)) {
            return new Status(Code.INTERNAL, "grpc: panic serving request");
        }
        return new Status(code(ErrorCode.of(cause)), ErrorMessages.original(cause));
    }

    private static Code code(ErrorCode error) {
        return switch (error) {
            case ROOT_TOKEN -> Code.UNAUTHENTICATED;
            case PERMISSION_DENIED -> Code.PERMISSION_DENIED;
            case RATE_LIMITED, LEADER_RATE_LIMITED, STORE_FULL -> Code.RESOURCE_EXHAUSTED;
            case NO_LEADER, TOKEN_UNVERIFIED -> Code.UNAVAILABLE;
            case NO_PATH_TO_DATACENTER -> Code.NOT_FOUND;
            default -> error.isAclNotFound() ? Code.UNAUTHENTICATED : Code.UNKNOWN;
        };
    }
}
