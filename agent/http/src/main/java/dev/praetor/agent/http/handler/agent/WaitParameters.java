package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.protocol.settings.QueryTimes;
import java.time.Duration;

/** Parses the wait time of a hash-based blocking query (semantics.md 1.7 and 1.11). Pure. */
final class WaitParameters {

    private WaitParameters() {}

    /**
     * Returns the requested wait time, clamped to its limits.
     *
     * @throws HttpError 400 if a parameter is malformed
     */
    static Duration of(Request request, QueryTimes times) {
        Duration requested = parse(request.parameters().text("wait"));
        checkIndex(request.parameters().text("index"));
        return times.of(requested);
    }

    private static Duration parse(String wait) {
        if (wait.isEmpty()) {
            return Duration.ZERO;
        }
        try {
            return GoDuration.parse(wait);
        } catch (GoParseException cause) {
            throw new HttpError(400, "Invalid wait time");
        }
    }

    /** The index is unused here, but a malformed one is still rejected. */
    private static void checkIndex(String index) {
        try {
            if (!index.isEmpty()) {
                boolean digits = index.chars().allMatch(digit -> digit >= '0' && digit <= '9');
                Long.parseUnsignedLong(digits ? index : "no number");
            }
        } catch (NumberFormatException cause) {
            throw new HttpError(400, "Invalid index");
        }
    }
}
