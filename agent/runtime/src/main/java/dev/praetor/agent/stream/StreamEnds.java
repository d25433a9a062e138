package dev.praetor.agent.stream;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.error.ErrorCode;
import org.jspecify.annotations.Nullable;

/** Classifies the reasons why a stream or a view ends. */
final class StreamEnds {

    /** The status of a view whose instances do not fit into the memory budget. */
    static final Status TOO_LARGE = new Status(
            Code.RESOURCE_EXHAUSTED, "streamed services have reached their memory limit; " + HeapShare.REMEDY);

    /** The status of a view whose streams keep breaking in the middle of their snapshot. */
    static final Status INCOMPLETE = new Status(Code.UNAVAILABLE, "no stream delivered its whole snapshot");

    private StreamEnds() {}

    /**
     * Returns whether a retry would fail the same way: streaming is unsupported, no server is known or the token is
     * denied.
     */
    static boolean isFinal(Status status) {
        return status.code() == Code.UNIMPLEMENTED
                || status.code() == Code.FAILED_PRECONDITION
                || isTokenDenied(status);
    }

    /** Returns whether the server denied the token. Consul servers may report this with any code. */
    static boolean isTokenDenied(Status status) {
        return status.code() == Code.UNAUTHENTICATED
                || status.code() == Code.PERMISSION_DENIED
                || ErrorCode.parse(status.message()).isTokenMissing();
    }

    /** Returns whether a query failed because a server rejected it. */
    static boolean isFromServer(Throwable failure) {
        Status status = RpcStatuses.of(failure);
        return isTokenDenied(status) || status.code() == Code.RESOURCE_EXHAUSTED;
    }

    /** Returns whether a new view would end in the same way. The ended one then stays until the next sweep. */
    static boolean isLasting(@Nullable Status end) {
        return end != null && (end.code() == Code.UNIMPLEMENTED || end.equals(TOO_LARGE) || end.equals(INCOMPLETE));
    }
}
