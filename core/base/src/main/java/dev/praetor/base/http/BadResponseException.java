package dev.praetor.base.http;

import dev.praetor.base.go.GoQuote;
import java.io.IOException;

/** Thrown when a response is malformed or exceeds a limit. The message follows Go's HTTP client. */
public final class BadResponseException extends IOException {

    private static final long serialVersionUID = 1;

    private static final String BROKEN = "net/http: HTTP/1.x transport connection broken: ";

    /** What is wrong with the response. */
    public enum Problem {
        STATUS_LINE,
        HEADER_LINE,
        LENGTH,
        LINE_TOO_LONG,
        HEAD_TOO_LARGE,
        BODY_TOO_LARGE
    }

    private final Problem problem;
    private final String value;

    BadResponseException(Problem problem, String value) {
        super(message(problem, value));
        this.problem = problem;
        this.value = value;
    }

    BadResponseException(Problem problem, long limit) {
        this(problem, Long.toString(limit));
    }

    private static String message(Problem problem, String value) {
        return switch (problem) {
            case STATUS_LINE -> BROKEN + "malformed HTTP response " + GoQuote.quote(value);
            case HEADER_LINE -> BROKEN + "malformed MIME header line: " + value;
            case LENGTH -> BROKEN + "bad length " + GoQuote.quote(value);
            case LINE_TOO_LONG -> "net/http: server response line exceeded " + value + " bytes; aborted";
            case HEAD_TOO_LARGE -> "net/http: server response headers exceeded " + value + " bytes; aborted";
            case BODY_TOO_LARGE -> "response body of more than " + value + " bytes";
        };
    }

    public Problem problem() {
        return problem;
    }

    /** Returns the malformed text, or the limit that was exceeded. */
    public String value() {
        return value;
    }
}
