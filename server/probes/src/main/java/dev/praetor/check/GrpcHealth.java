package dev.praetor.check;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.grpc.health.HealthProto;
import dev.praetor.grpc.http2.Http2Response;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Encodes and decodes gRPC health messages, and formats errors as grpc-go does. Pure. */
final class GrpcHealth {

    /** The length of the message prefix: a compression flag and a four-byte length. */
    private static final int PREFIX = 5;

    private static final List<String> CODES = List.of(
            "OK",
            "Canceled",
            "Unknown",
            "InvalidArgument",
            "DeadlineExceeded",
            "NotFound",
            "AlreadyExists",
            "PermissionDenied",
            "ResourceExhausted",
            "FailedPrecondition",
            "Aborted",
            "OutOfRange",
            "Unimplemented",
            "Internal",
            "Unavailable",
            "DataLoss",
            "Unauthenticated");

    private GrpcHealth() {}

    /** Encodes a health request for a service, or for the whole server if the name is empty. */
    static byte[] request(String service) {
        return HealthProto.REQUEST.frame(new HealthProto.HealthCheckRequest(service));
    }

    static String error(String code, String description) {
        return "rpc error: code = " + code + " desc = " + description;
    }

    /** Returns the RPC error, or an empty string if the call succeeded. */
    static String failure(Http2Response response) {
        String status = response.header("grpc-status");
        if (status.isEmpty()) {
            String http = response.header(":status");
            return http.equals("200")
                    ? error("Internal", "server closed the stream without sending trailers")
                    : error(codeOfHttpStatus(http), "unexpected HTTP status code received from server: " + http);
        }
        if (status.equals("0")) {
            return "";
        }
        return error(code(status), percentDecode(response.header("grpc-message")));
    }

    /** Follows "HTTP to gRPC Status Code Mapping" in the gRPC documentation. */
    private static String codeOfHttpStatus(String status) {
        return switch (status) {
            case "400" -> "Internal";
            case "401" -> "Unauthenticated";
            case "403" -> "PermissionDenied";
            case "404" -> "Unimplemented";
            case "429", "502", "503", "504" -> "Unavailable";
            default -> "Unknown";
        };
    }

    private static String code(String status) {
        try {
            int number = Integer.parseInt(status);
            return number >= 0 && number < CODES.size() ? CODES.get(number) : "Code(" + number + ")";
        } catch (NumberFormatException malformed) {
            return "Unknown";
        }
    }

    private static String percentDecode(String message) {
        try {
            return URLDecoder.decode(message.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return message;
        }
    }

    /** Returns an error message unless the status is SERVING, in which case it returns an empty string. */
    static String notServing(Http2Response response, String target) {
        int status;
        try {
            status = status(response.body());
        } catch (BadMessageException cause) {
            return error("Internal", "grpc: failed to unmarshal the received message: " + cause.getMessage());
        }
        if (status == HealthProto.SERVING) {
            return "";
        }
        return "gRPC " + target + " serving status: " + HealthProto.SERVING_STATUS.nameOf(status);
    }

    /**
     * Reads the status from the only message of a response. The last status field applies; without one the status is 0.
     */
    private static int status(byte[] body) {
        if (body.length < PREFIX || ByteBuffer.wrap(body).getInt(1) != body.length - PREFIX) {
            throw new BadMessageException("the response is not exactly one message");
        }
        if (body[0] != 0) {
            throw new BadMessageException("the message is compressed, which was not requested");
        }
        return HealthProto.RESPONSE
                .decode(Arrays.copyOfRange(body, PREFIX, body.length))
                .status();
    }
}
