package dev.praetor.model.wire;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;

/** Go's binary time encoding, used in msgpack (wire-rpc.md section 2). */
public final class GoTime {

    private static final byte VERSION = 1;
    private static final int LENGTH = 15;
    private static final short UTC = -1;

    /** Seconds from the first of January of the year 1 to that of 1970. */
    private static final long YEAR_ONE = 62_135_596_800L;

    /** Go's zero time: the start of year 1. */
    public static final Instant ZERO = Instant.ofEpochSecond(-YEAR_ONE);

    private static final DateTimeFormatter FORMAT = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd'T'HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendLiteral('Z')
            .toFormatter(Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private GoTime() {}

    /** Encodes a time in UTC. */
    public static Bytes encode(Instant time) {
        ByteBuffer out = ByteBuffer.allocate(LENGTH);
        out.put(VERSION);
        out.putLong(time.getEpochSecond() + YEAR_ONE);
        out.putInt(time.getNano());
        out.putShort(UTC);
        return Bytes.wrap(out.array());
    }

    /** Decodes a time, or returns the Unix epoch if the input is invalid. */
    public static Instant decode(Bytes encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded.array());
        if (in.remaining() < LENGTH || in.get() != VERSION) {
            return Instant.EPOCH;
        }
        long seconds = in.getLong() - YEAR_ONE;
        int nanos = in.getInt();
        if (seconds < -YEAR_ONE || seconds > Instant.MAX.getEpochSecond() || nanos < 0) {
            return Instant.EPOCH;
        }
        return Instant.ofEpochSecond(seconds, nanos);
    }

    /** Formats a time as Go's JSON does: RFC 3339 without trailing zeros in the fraction. */
    public static String format(Instant time) {
        return FORMAT.format(time);
    }

    /**
     * Parses an RFC 3339 time with any offset.
     *
     * @throws JsonException with Go's message if it is invalid
     */
    static Instant parse(String text) {
        try {
            return OffsetDateTime.parse(text, DateTimeFormatter.ISO_OFFSET_DATE_TIME)
                    .toInstant();
        } catch (DateTimeException malformed) {
            String quoted = GoQuote.quote(text);
            throw new JsonException("parsing time " + quoted + " as \"2006-01-02T15:04:05Z07:00\": cannot parse "
                    + quoted + " as \"2006\"");
        }
    }
}
