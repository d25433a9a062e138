package dev.praetor.grpc.acl;

import dev.praetor.grpc.Refusals;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;

/** Maps login and logout errors to gRPC statuses. */
final class AclRefusals {

    private AclRefusals() {}

    static Status of(Throwable cause) {
        Status known = Refusals.of(cause);
        return known.text().equals("ACL support disabled") ? new Status(Code.FAILED_PRECONDITION, known.text()) : known;
    }
}
