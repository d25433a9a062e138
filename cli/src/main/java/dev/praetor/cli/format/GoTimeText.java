package dev.praetor.cli.format;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats API timestamps like Go's {@code Time.String}: {@code 2026-12-23 16:20:28.140195 +0000 UTC}. */
public final class GoTimeText {

    private static final DateTimeFormatter OFFSET = DateTimeFormatter.ofPattern("xx", Locale.ROOT);
    private static final DateTimeFormatter ZONE = DateTimeFormatter.ofPattern("zzz", Locale.ENGLISH);

    /** The format for zones that have no abbreviation: {@code -03}, {@code +0545}. */
    private static final DateTimeFormatter NUMERIC_ZONE = DateTimeFormatter.ofPattern("x", Locale.ROOT);

    private static final DateTimeFormatter LONG =
            DateTimeFormatter.ofPattern("EEEE, dd-MMM-yy HH:mm:ss", Locale.ENGLISH);

    private GoTimeText() {}

    /**
     * Formats a timestamp.
     *
     * @param time a timestamp from the API; any other string is returned unchanged
     * @param local the zone whose abbreviation is shown if the timestamp has that zone's offset
     */
    public static String of(String time, ZoneId local) {
        OffsetDateTime parsed;
        try {
            parsed = OffsetDateTime.parse(time);
        } catch (DateTimeException none) {
            return time;
        }
        int zone = Math.max(time.lastIndexOf('+'), Math.max(time.lastIndexOf('-'), time.lastIndexOf('Z')));
        return time.substring(0, zone).replace('T', ' ') + " " + OFFSET.format(parsed) + " " + zoneName(parsed, local);
    }

    /** Formats a time in Go's {@code RFC850} layout: {@code Saturday, 21-Nov-26 07:13:06 UTC}. */
    public static String longForm(Instant time, ZoneId local) {
        OffsetDateTime localTime = time.atZone(local).toOffsetDateTime();
        return LONG.format(localTime) + " " + zoneName(localTime, local);
    }

    private static String zoneName(OffsetDateTime time, ZoneId local) {
        if (time.getOffset().equals(ZoneOffset.UTC)) {
            return "UTC";
        }
        if (!local.getRules().getOffset(time.toInstant()).equals(time.getOffset())) {
            return OFFSET.format(time);
        }
        String name = ZONE.format(time.atZoneSameInstant(local));
        return name.startsWith("GMT") ? NUMERIC_ZONE.format(time) : name;
    }
}
