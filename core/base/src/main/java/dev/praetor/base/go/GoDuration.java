package dev.praetor.base.go;

import java.math.BigInteger;
import java.time.Duration;

/**
 * Durations as Go's {@code time.Duration} prints and parses them: signed 64-bit nanoseconds, about 292 years either
 * way.
 */
public final class GoDuration {

    private static final long MICROSECOND = 1_000;
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000_000_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    private GoDuration() {}

    /** Returns the duration in nanoseconds, saturated to 64 bits. */
    public static long nanoseconds(Duration duration) {
        long seconds = duration.getSeconds();
        if (seconds > Long.MAX_VALUE / SECOND - 1) {
            return seconds > Long.MAX_VALUE / SECOND ? Long.MAX_VALUE : saturate(duration);
        }
        if (seconds < Long.MIN_VALUE / SECOND + 1) {
            return saturate(duration);
        }
        return seconds * SECOND + duration.getNano();
    }

    private static long saturate(Duration duration) {
        BigInteger exact = BigInteger.valueOf(duration.getSeconds())
                .multiply(BigInteger.valueOf(SECOND))
                .add(BigInteger.valueOf(duration.getNano()));
        if (exact.bitLength() < Long.SIZE) {
            return exact.longValue();
        }
        return exact.signum() < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }

    /** As {@code Duration.String()}: {@code 1h15m30.918s}, {@code 1.5µs}, {@code 0s}. */
    public static String format(Duration duration) {
        return format(nanoseconds(duration));
    }

    /** Formats nanoseconds like {@code Duration.String()}. */
    public static String format(long nanoseconds) {
        if (nanoseconds == 0) {
            return "0s";
        }
        String sign = nanoseconds < 0 ? "-" : "";
        long rest = Math.abs(nanoseconds);
        if (rest == Long.MIN_VALUE) {
            return "-2562047h47m16.854775808s";
        }
        if (rest < MICROSECOND) {
            return sign + rest + "ns";
        }
        if (rest < MILLISECOND) {
            return sign + fraction(rest, MICROSECOND) + "µs";
        }
        if (rest < SECOND) {
            return sign + fraction(rest, MILLISECOND) + "ms";
        }
        StringBuilder text = new StringBuilder(sign);
        if (rest >= HOUR) {
            text.append(rest / HOUR).append('h');
        }
        if (rest >= MINUTE) {
            text.append(rest % HOUR / MINUTE).append('m');
        }
        return text.append(fraction(rest % MINUTE, SECOND)).append('s').toString();
    }

    private static String fraction(long value, long unit) {
        long part = value % unit;
        if (part == 0) {
            return Long.toString(value / unit);
        }
        String digits = Long.toString(unit + part).substring(1);
        int end = digits.length();
        while (digits.charAt(end - 1) == '0') {
            end--;
        }
        return value / unit + "." + digits.substring(0, end);
    }

    /**
     * Parses like {@code time.ParseDuration}.
     *
     * @throws GoParseException with Go's message
     */
    public static Duration parse(String text) {
        return Duration.ofNanos(parseNanoseconds(text));
    }

    /**
     * Parses like {@code time.ParseDuration} and returns nanoseconds.
     *
     * @throws GoParseException with Go's message
     */
    public static long parseNanoseconds(String text) {
        return new DurationParser(text).parse();
    }

    /**
     * Like {@link #parse}, but the text may start with a number of 24-hour days, such as {@code 1d12h}. The result may
     * then exceed Go's range.
     */
    public static Duration parseWithDays(String text) {
        String[] parts = text.split("d", 2);
        if (parts.length == 1 || !parts[0].matches("[0-9.]+") || parts[1].matches("[+-].*")) {
            return parse(text);
        }
        Duration days = parse(parts[0] + "h").multipliedBy(24);
        return parts[1].isEmpty() ? days : days.plus(parse(parts[1]));
    }

    /** Rewrites a duration with days in Go's units. Returns any other text unchanged, for its parser to judge. */
    public static String expandDays(String text) {
        try {
            return text.contains("d") ? format(parseWithDays(text).toNanos()) : text;
        } catch (GoParseException | ArithmeticException invalid) {
            return text;
        }
    }

    /** Returns the length of a unit in nanoseconds, or 0 if the unit is unknown. */
    static long unit(String name) {
        return switch (name) {
            case "ns" -> 1;
            case "us", "\u00b5s", "\u03bcs" -> MICROSECOND;
            case "ms" -> MILLISECOND;
            case "s" -> SECOND;
            case "m" -> MINUTE;
            case "h" -> HOUR;
            default -> 0;
        };
    }
}
