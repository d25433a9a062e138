package dev.praetor.grpc.acl;

import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;

/** Maps login and logout errors to gRPC statuses. */
final class AclStatuses {

    private AclStatuses() {}

    static Status of(Throwable cause) {
        Status known = RpcStatuses.of(cause);
        return known.message().equals("ACL support disabled")
                ? new Status(Code.FAILED_PRECONDITION, known.message())
                : known;
    }
}
