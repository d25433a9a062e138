package dev.praetor.grpc.acl;

import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;

/** Maps login and logout errors to gRPC statuses. */
final class AclStatuses {

    private AclStatuses() {}

    static Status of(Throwable cause) {
        Status status = RpcStatuses.of(cause);
        return status.message().equals("ACL support disabled")
                ? new Status(Code.FAILED_PRECONDITION, status.message())
                : status;
    }
}
