package dev.praetor.agent.http;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.history.HistoryException;
import dev.praetor.protocol.RpcException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps failures to HTTP responses (http-api.md section 1.4). */
public final class StatusMapping {
    private static final Logger LOG = LoggerFactory.getLogger("agent.http");

    /** The maximum length of an error message, which may quote the request. */
    private static final int MAX_MESSAGE = 128 * 1024;

    private StatusMapping() {}

    public static Response response(Throwable cause) {
        return switch (cause) {
            case HttpError error -> Response.text(error.status(), message(error));
            case RpcException error -> rpcError(error);
            case MemoryLimitException error -> Response.text(error.isTemporary() ? 503 : 413, message(error));
            default -> {
                LOG.error("request failed unexpectedly", cause);
                yield Response.text(500, "internal error: " + cause);
            }
        };
    }

    private static Response rpcError(RpcException error) {
        if (error.code() == ErrorCode.INVALID_VALUE) {
            return Response.text(400, ErrorMessages.original(error));
        }
        HistoryException history = HistoryException.of(error);
        if (history == null) {
            return Response.text(status(error.code()), message(error));
        }
        Response response = Response.text(history.status(), Excerpt.of(history.reason(), MAX_MESSAGE));
        return history.status() == 410 ? response.with("X-Praetor-Oldest", Long.toString(history.oldest())) : response;
    }

    private static String message(Throwable cause) {
        String message = cause.getMessage();
        return message == null ? "" : Excerpt.of(message, MAX_MESSAGE);
    }

    private static int status(ErrorCode code) {
        return switch (code) {
            case QUERY_NOT_FOUND -> 404;
            case CONFLICT -> 409;
            case RATE_LIMITED, TOO_MANY_CHECKS -> 429;
            case FEATURE_UNAVAILABLE -> 501;
            case LEADER_RATE_LIMITED, INDEX_NOT_APPLIED -> 503;
            case STORE_FULL -> 507;
            default -> code.isDenial() ? 403 : 500;
        };
    }

    /** For requests that clients keep sending while their feature is off, which must not fill the log with errors. */
    public static Reply<Response> quietIfUnsupported(Throwable cause) {
        boolean unsupported = ErrorCode.of(cause) == ErrorCode.FEATURE_UNAVAILABLE
                || (cause instanceof HttpError error && error.status() == 501);
        return unsupported ? Reply.of(response(cause)) : Reply.failed(cause);
    }
}
