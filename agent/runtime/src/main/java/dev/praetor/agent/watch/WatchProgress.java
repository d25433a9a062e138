package dev.praetor.agent.watch;

import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides after each response whether to invoke the handler and when to query again. An unchanged result is not
 * reported. An unchanged index does not prove that, because the token's permissions may have changed. Only events go by
 * the index, which names the last one delivered.
 *
 * <p>A failure resets the index and delays the retry by 5 s times the square of the consecutive failures, up to 3
 * minutes. Does no I/O; not thread-safe.
 */
final class WatchProgress {

    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(3);

    /** What to do next. */
    sealed interface Step {

        /** Invoke the handler, then query again. */
        record Notify(String index, byte[] result) implements Step {}

        /** Query again immediately. */
        record Repeat() implements Step {}

        /** Report the error, wait, then query again. */
        record Retry(String error, Duration delay) implements Step {}
    }

    private final WatchQuery request;
    private String last = "";
    private byte @Nullable [] lastResult;
    private int failures;

    WatchProgress(WatchQuery request) {
        this.request = request;
    }

    /** Returns the index or hash to block on, or an empty string to read the current state. */
    String last() {
        return last;
    }

    Step failed(String error) {
        failures++;
        last = "";
        Duration delay = RETRY.multipliedBy(Math.min((long) failures * failures, 100));
        return new Step.Retry(error, delay.compareTo(MAX_RETRY_DELAY) > 0 ? MAX_RETRY_DELAY : delay);
    }

    Step responded(WatchResponse response) {
        boolean missing = response.status() == 404 && request.mayBeMissing();
        if (response.status() != 200 && !missing) {
            String text = new String(response.body(), StandardCharsets.UTF_8);
            String trimmed = text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
            return failed("Unexpected response code: " + response.status() + " (" + trimmed + ")");
        }
        Object parsed;
        try {
            parsed = missing ? null : JsonTree.parse(response.body());
        } catch (JsonSyntaxException e) {
            return failed(String.valueOf(e.getMessage()));
        }
        failures = 0;
        String next =
                request.waitsForHash() ? response.hash() : response.index().isEmpty() ? "0" : response.index();
        if (request.format() == WatchFormat.EVENTS && next.equals(last)) {
            return new Step.Repeat();
        }
        String before = last;
        last = next;
        if (request.format() == WatchFormat.EVENTS && parsed instanceof List<?> events) {
            parsed = after(before, events);
        }
        byte[] result = request.format().render(parsed);
        if (!before.isEmpty() && Arrays.equals(result, lastResult)) {
            return new Step.Repeat();
        }
        lastResult = result;
        return new Step.Notify(next, result);
    }

    /** Returns the events after the one with this index, or all events if none has it. */
    private static List<?> after(String index, List<?> events) {
        for (int i = 0; i < events.size(); i++) {
            Object id = events.get(i) instanceof Map<?, ?> event ? event.get("ID") : null;
            if (id instanceof String text && index.equals(indexOf(text))) {
                return events.subList(i + 1, events.size());
            }
        }
        return events;
    }

    /** Computes the index of an event list as the API does: the XOR of the halves of the last event's UUID. */
    private static String indexOf(String id) {
        String digits = id.replace("-", "");
        if (digits.length() != 32) {
            return "";
        }
        try {
            long low = Long.parseUnsignedLong(digits.substring(0, 16), 16);
            long high = Long.parseUnsignedLong(digits.substring(16), 16);
            return Long.toUnsignedString(low ^ high);
        } catch (NumberFormatException notHexadecimal) {
            return "";
        }
    }
}
