package dev.praetor.client.json;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats and parses Go-style durations ({@code 1m30s}). Also parses ISO-8601 ({@code PT1M30S}). */
public final class DurationText {

    private static final Pattern PART = Pattern.compile("([0-9]{1,18})(ms|h|m|s|us|ns)");

    private DurationText() {}

    /** Formats a duration, such as {@code 1m30s}. */
    public static String write(Duration duration) {
        if (duration.isZero()) {
            return "0s";
        }
        if (duration.isNegative()) {
            return "-" + write(duration.negated());
        }
        return part(duration.toHours(), "h")
                + part(duration.toMinutesPart(), "m")
                + part(duration.toSecondsPart(), "s")
                + fraction(duration.toNanosPart());
    }

    private static String fraction(int nanos) {
        if (nanos % 1_000_000 == 0) {
            return part(nanos / 1_000_000, "ms");
        }
        return part(nanos, "ns");
    }

    private static String part(long count, String unit) {
        return count == 0 ? "" : count + unit;
    }

    /**
     * Parses a duration.
     *
     * @throws IllegalArgumentException if the string is not a duration
     */
    static Duration read(String text) {
        if (text.startsWith("P") || text.startsWith("-P")) {
            return Duration.parse(text);
        }
        if (text.startsWith("-")) {
            return read(text.substring(1)).negated();
        }
        if (text.equals("0")) {
            return Duration.ZERO;
        }
        Duration sum = Duration.ZERO;
        Matcher part = PART.matcher(text);
        int end = 0;
        while (part.find() && part.start() == end) {
            sum = sum.plus(duration(Long.parseLong(part.group(1)), part.group(2)));
            end = part.end();
        }
        if (end == 0 || end != text.length()) {
            throw new IllegalArgumentException(text);
        }
        return sum;
    }

    private static Duration duration(long count, String unit) {
        return switch (unit) {
            case "h" -> Duration.ofHours(count);
            case "m" -> Duration.ofMinutes(count);
            case "s" -> Duration.ofSeconds(count);
            case "ms" -> Duration.ofMillis(count);
            case "us" -> Duration.ofNanos(Math.multiplyExact(count, 1_000));
            default -> Duration.ofNanos(count);
        };
    }
}
