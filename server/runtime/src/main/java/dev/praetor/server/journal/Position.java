package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.history.Subjects;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;

/** A place in the order of all records, which is the same on every server: by index, then by subject. */
public record Position(@Unsigned long index, Bytes subject) implements Comparable<Position> {

    public static Position of(HistoryRecord record) {
        return new Position(record.index(), Subjects.of(record));
    }

    /** Returns the position that follows all records of an index. */
    public static Position after(@Unsigned long index) {
        return new Position(index + 1, Bytes.EMPTY);
    }

    /**
     * Parses a cursor.
     *
     * @throws HistoryException 400 if it is malformed
     */
    public static Position parse(String cursor) {
        int dot = cursor.indexOf('.');
        try {
            long index = Long.parseLong(cursor.substring(0, Math.max(dot, 0)));
            if (index >= 0) {
                return new Position(index, Bytes.wrap(Base64.getUrlDecoder().decode(cursor.substring(dot + 1))));
            }
        } catch (IllegalArgumentException malformed) {
            // Reported below.
        }
        throw HistoryException.invalid("Invalid after " + GoQuote.quote(cursor) + ": pass the value of X-Praetor-Next");
    }

    /** Returns this position as a cursor. It reveals nothing about other records. */
    public String cursor() {
        return index + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(subject.array());
    }

    /** Returns the lowest position above this one. */
    Position next() {
        return new Position(index, Bytes.wrap(Arrays.copyOf(subject.array(), subject.length() + 1)));
    }

    /** Whether a record comes before this position. */
    boolean follows(HistoryRecord record) {
        return record.index() == index ? Subjects.of(record).compareTo(subject) < 0 : record.index() < index;
    }

    /** Returns an encoding with the same order. */
    byte[] encode() {
        return ByteBuffer.allocate(Long.BYTES + subject.length())
                .putLong(index)
                .put(subject.array())
                .array();
    }

    @Override
    public int compareTo(Position other) {
        return index == other.index ? subject.compareTo(other.subject) : Long.compare(index, other.index);
    }
}
