package dev.praetor.base.log;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/** Writes times as Go's layouts do, without the start-up cost of a formatter. */
final class Timestamps {

    private Timestamps() {}

    /**
     * Appends a time such as {@code 2006-01-02T15:04:05.000Z} with {@code digits} fractional digits. The zone is
     * {@code Z} or an offset such as {@code +0100}, optionally with a colon.
     */
    static void append(StringBuilder out, Instant time, ZoneId zone, int digits, boolean colon) {
        ZonedDateTime local = time.atZone(zone);
        appendPadded(out, local.getYear(), 4);
        appendPadded(out, local.getMonthValue(), 2, '-');
        appendPadded(out, local.getDayOfMonth(), 2, '-');
        appendPadded(out, local.getHour(), 2, 'T');
        appendPadded(out, local.getMinute(), 2, ':');
        appendPadded(out, local.getSecond(), 2, ':');
        out.append('.');
        int fraction = local.getNano();
        for (int i = digits; i < 9; i++) {
            fraction /= 10;
        }
        appendPadded(out, fraction, digits);
        int offsetMinutes = local.getOffset().getTotalSeconds() / 60;
        if (offsetMinutes == 0) {
            out.append('Z');
            return;
        }
        out.append(offsetMinutes < 0 ? '-' : '+');
        appendPadded(out, Math.abs(offsetMinutes) / 60, 2);
        if (colon) {
            out.append(':');
        }
        appendPadded(out, Math.abs(offsetMinutes) % 60, 2);
    }

    private static void appendPadded(StringBuilder out, int value, int width, char before) {
        appendPadded(out.append(before), value, width);
    }

    private static void appendPadded(StringBuilder out, int value, int width) {
        String text = Integer.toString(value);
        for (int i = text.length(); i < width; i++) {
            out.append('0');
        }
        out.append(text);
    }
}
