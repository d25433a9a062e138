package dev.praetor.agent.check;

import dev.praetor.agent.check.http2.Answer;
import dev.praetor.grpc.proto.BadMessageException;
import dev.praetor.grpc.proto.MessageReader;
import java.io.ByteArrayOutputStream;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The messages of gRPC's health protocol, and what went wrong in the words of its library for Go. Pure. */
final class GrpcHealth {

    /** A byte that says whether the message is compressed, and four with its length. */
    private static final int PREFIX = 5;

    private static final int SERVICE_FIELD = 1 << 3 | 2;
    private static final int STATUS_FIELD = 1;
    private static final int SERVING = 1;

    private static final List<String> STATUSES = List.of("UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN");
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

    /** The request for the health of a service; an empty name asks for the whole server. */
    static byte[] question(String service) {
        byte[] name = service.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        if (name.length > 0) {
            message.write(SERVICE_FIELD);
            int rest = name.length;
            for (; rest >= 128; rest >>= 7) {
                message.write(rest & 127 | 128);
            }
            message.write(rest);
            message.writeBytes(name);
        }
        ByteArrayOutputStream framed = new ByteArrayOutputStream();
        framed.write(0);
        for (int shift = 24; shift >= 0; shift -= 8) {
            framed.write(message.size() >> shift);
        }
        framed.writeBytes(message.toByteArray());
        return framed.toByteArray();
    }

    static String error(String code, String description) {
        return "rpc error: code = " + code + " desc = " + description;
    }

    /** Why the call failed; empty when the server answered it. */
    static String failure(Answer answer) {
        String status = answer.header("grpc-status");
        if (status.isEmpty()) {
            String http = answer.header(":status");
            return http.equals("200")
                    ? error("Internal", "server closed the stream without sending trailers")
                    : error(codeOfHttpStatus(http), "unexpected HTTP status code received from server: " + http);
        }
        if (status.equals("0")) {
            return "";
        }
        return error(code(status), decoded(answer.header("grpc-message")));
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
        } catch (NumberFormatException odd) {
            return "Unknown";
        }
    }

    private static String decoded(String message) {
        try {
            return URLDecoder.decode(message.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException asItIs) {
            return message;
        }
    }

    /** What the answer says when it is not that the service works; empty when it is. */
    static String notServing(Answer answer, String target) {
        int status;
        try {
            status = status(answer.body());
        } catch (BadMessageException cause) {
            return error("Internal", "grpc: failed to unmarshal the received message: " + cause.getMessage());
        }
        if (status == SERVING) {
            return "";
        }
        String word = status >= 0 && status < STATUSES.size() ? STATUSES.get(status) : Integer.toString(status);
        return "gRPC " + target + " serving status: " + word;
    }

    /** Reads the status from the only message of a response. The last status field applies; without one the status is 0. */
    private static int status(byte[] body) {
        if (body.length < PREFIX || ByteBuffer.wrap(body).getInt(1) != body.length - PREFIX) {
            throw new BadMessageException("the response is not exactly one message");
        }
        if (body[0] != 0) {
            throw new BadMessageException("the message is compressed, which was not requested");
        }
        MessageReader in = new MessageReader(Arrays.copyOfRange(body, PREFIX, body.length));
        long status = 0;
        for (int field = in.next(); field != 0; field = in.next()) {
            if (field == STATUS_FIELD) {
                status = in.numberOr(status);
            }
        }
        return (int) status;
    }
}
