package dev.praetor.grpc.ca;

import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.connect.CaErrors;
import dev.praetor.model.feature.FeatureErrors;
import java.util.regex.Pattern;

/** Maps CA errors to gRPC statuses. */
final class CaStatuses {

    private static final Pattern INVALID_REQUEST =
            Pattern.compile("^(SPIFFE ID in CSR|CSR |unsupported |RSA )|PEM|signing request");

    private CaStatuses() {}

    static Status of(Throwable cause) {
        Status status = RpcStatuses.of(cause);
        String text = status.message();
        if (text.equals(CaErrors.NOT_INITIALIZED)) {
            return new Status(Code.FAILED_PRECONDITION, "Connect CA is not yet initialized");
        }
        if (text.equals(CaErrors.DISABLED) || FeatureErrors.isUnavailable(text)) {
            return new Status(Code.FAILED_PRECONDITION, text);
        }
        if (text.equals(CaErrors.RATE_LIMITED)) {
            return new Status(Code.RESOURCE_EXHAUSTED, text);
        }
        if (INVALID_REQUEST.matcher(text).find()) {
            return new Status(Code.INVALID_ARGUMENT, text);
        }
        return status.code() == Code.UNKNOWN ? new Status(Code.INTERNAL, "failed to sign leaf certificate") : status;
    }
}
