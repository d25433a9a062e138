package dev.praetor.grpc.acl;

import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.error.ErrorCode;

/** Maps login and logout errors to gRPC statuses. */
final class AclStatuses {

    private AclStatuses() {}

    static Status of(Throwable cause) {
        Status status = RpcStatuses.of(cause);
        return ErrorCode.of(cause) == ErrorCode.ACL_DISABLED
                ? new Status(Code.FAILED_PRECONDITION, status.message())
                : status;
    }
}
