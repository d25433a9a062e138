package dev.praetor.model.history;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.error.CodedError;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import org.jspecify.annotations.Nullable;

/**
 * A history request failed with a specific HTTP status. RPC errors are strings, so the message starts with the status,
 * and {@link #of} recovers it on the agent.
 */
public final class HistoryException extends RuntimeException implements CodedError {

    private static final long serialVersionUID = 1;

    private static final String MARK = "history error ";

    private final int status;
    private final long oldest;
    private final String reason;

    private HistoryException(int status, long oldest, String reason) {
        super(MARK + status + " " + oldest + " " + reason, null, false, false);
        this.status = status;
        this.oldest = oldest;
        this.reason = reason;
    }

    public static HistoryException invalid(String reason) {
        return new HistoryException(400, 0, reason);
    }

    public static HistoryException future(String parameter, String point) {
        return invalid("Invalid " + parameter + " " + GoQuote.quote(point) + ": the point is in the future");
    }

    public static HistoryException conflict(String reason) {
        return new HistoryException(409, 0, reason);
    }

    /** Returns the error for missing records, given the oldest point at which the request can succeed. */
    public static HistoryException gone(long oldest, String why) {
        return new HistoryException(410, oldest, "History before index " + oldest + " is not available: " + why);
    }

    public static HistoryException tooLarge(String reason) {
        return new HistoryException(413, 0, reason);
    }

    public static HistoryException unavailable(String reason) {
        return new HistoryException(503, 0, reason);
    }

    /** Returns the exception that a failure is or stands for, or null if it has another code. */
    public static @Nullable HistoryException of(Throwable failure) {
        return ErrorCode.of(failure) == ErrorCode.HISTORY ? parse(String.valueOf(failure.getMessage())) : null;
    }

    /** Returns the exception that an RPC error message stands for, or null if it is another error. */
    public static @Nullable HistoryException parse(String message) {
        int start = 0;
        while (message.startsWith(ErrorMessages.FORWARDED, start)) {
            start += ErrorMessages.FORWARDED.length();
        }
        if (!message.startsWith(MARK, start) || ErrorMessages.startsWithInput(message)) {
            return null;
        }
        String[] parts = message.substring(start + MARK.length()).split(" ", 3);
        return parts.length == 3 && parts[0].matches("[45]\\d\\d") && parts[1].matches("\\d{1,18}")
                ? new HistoryException(Integer.parseInt(parts[0]), Long.parseLong(parts[1]), parts[2])
                : null;
    }

    @Override
    public ErrorCode code() {
        return ErrorCode.HISTORY;
    }

    public int status() {
        return status;
    }

    /** Returns the value of {@code X-Praetor-Oldest}, if the status is 410. */
    public long oldest() {
        return oldest;
    }

    /** Returns the message for the client. */
    public String reason() {
        return reason;
    }
}
