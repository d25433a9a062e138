package dev.praetor.grpc;

import dev.praetor.grpc.Status.Code;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.route.DatacenterCalls;
import dev.praetor.server.route.LeaderHold;

/**
 * Maps RPC errors to gRPC statuses. Consul reports most errors as UNKNOWN, which its agents retry for several seconds.
 * A specific code makes them report the error immediately (wire-grpc.md section 3.3).
 */
public final class RpcStatuses {

    private static final String FORWARDED_PREFIX = "rpc error making call: ";

    private RpcStatuses() {}

    /** Returns the status for a failure. The message of an internal error is not sent to the client. */
    public static Status of(Throwable cause) {
        if (!(cause instanceof RpcException)) {
            return new Status(Code.INTERNAL, "grpc: panic serving request");
        }
        String message = stripPrefix(String.valueOf(cause.getMessage()));
        return new Status(code(message), message);
    }

    /** Strips the prefix added to errors from other servers, which gRPC clients do not expect. */
    private static String stripPrefix(String message) {
        return message.startsWith(FORWARDED_PREFIX)
                ? stripPrefix(message.substring(FORWARDED_PREFIX.length()))
                : message;
    }

    private static Code code(String message) {
        if (message.contains("ACL not found") || message.contains("Cannot resolve root ACL")) {
            return Code.UNAUTHENTICATED;
        }
        if (message.contains("Permission denied")) {
            return Code.PERMISSION_DENIED;
        }
        if (message.contains("rate limit exceeded")) {
            return Code.RESOURCE_EXHAUSTED;
        }
        return switch (message) {
            case LeaderHold.NO_LEADER -> Code.UNAVAILABLE;
            case DatacenterCalls.NO_PATH -> Code.NOT_FOUND;
            default -> Code.UNKNOWN;
        };
    }
}
