package dev.praetor.model.history;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;

/** A moment in a cluster's history. Servers resolve it, so a duration does not depend on an agent's clock. */
public sealed interface Point {

    /** The state after the command with this index. */
    record AtIndex(long index) implements Point {}

    /** The state at a time, in epoch milliseconds. */
    record AtTime(long millis) implements Point {}

    /** The state some time ago; zero is the latest state. */
    record Ago(Duration duration) implements Point {}

    /**
     * Parses an index, an RFC 3339 time or a duration.
     *
     * @param parameter the parameter's name, for the error
     * @throws HistoryException 400 if the text is none of these
     */
    static Point parse(String parameter, String text) {
        try {
            if (!text.isEmpty() && text.chars().allMatch(character -> character >= '0' && character <= '9')) {
                return new AtIndex(Long.parseLong(text));
            }
            if (text.contains(":")) {
                // An unescaped plus sign in a query string arrives as a space.
                return new AtTime(
                        OffsetDateTime.parse(text.replace(' ', '+')).toInstant().toEpochMilli());
            }
            Duration duration = GoDuration.parseWithDays(text);
            if (duration.isNegative()) {
                throw HistoryException.future(parameter, text);
            }
            return new Ago(duration);
        } catch (NumberFormatException | DateTimeException | ArithmeticException | GoParseException malformed) {
            throw HistoryException.invalid("Invalid " + parameter + " " + GoQuote.quote(text)
                    + ": use an index, an RFC 3339 time such as 2026-10-01T14:02:00Z, or a duration such as 10m");
        }
    }

    /** Returns the index that a point names, or 0 if the text is anything else. */
    static long indexOrZero(String text) {
        try {
            return parse("", text) instanceof AtIndex(long index) ? index : 0;
        } catch (HistoryException malformed) {
            return 0;
        }
    }
}
