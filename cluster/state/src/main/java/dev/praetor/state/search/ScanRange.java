package dev.praetor.state.search;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The range that one request scans. Clients receive it as a cursor that contains only names they may see. If a range
 * has more matches than fit on a page, the next request scans it again, so that its best matches come first.
 *
 * @param from the start
 * @param to the exclusive end; {@code null} until a request has determined it
 * @param last the last match already returned, or {@code null}
 */
record ScanRange(
        ScanPosition from,
        @Nullable ScanPosition to,
        @Nullable Ranked last) {

    /** The initial range. */
    static final ScanRange FIRST = new ScanRange(new ScanPosition(SearchCategory.SERVICE, Bytes.EMPTY), null, null);

    /** The rank of a match within a range. */
    record Ranked(MatchQuality quality, ScanPosition position) implements Comparable<Ranked> {

        @Override
        public int compareTo(Ranked other) {
            int byQuality = quality.compareTo(other.quality);
            return byQuality == 0 ? position.compareTo(other.position) : byQuality;
        }
    }

    /**
     * Parses a client's cursor.
     *
     * @param text the output of {@link #text}; empty for the first request
     * @throws IllegalArgumentException with a message for the client if it is invalid
     */
    static ScanRange parse(String text) {
        if (text.isEmpty()) {
            return FIRST;
        }
        try {
            return read(new MsgpackReader(Base64.getUrlDecoder().decode(text)));
        } catch (MsgpackException | IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    "Invalid cursor \"" + text + "\": use the Next value of a previous response", malformed);
        }
    }

    private static ScanRange read(MsgpackReader in) {
        ScanPosition from = readPosition(in);
        ScanPosition to = in.bool() ? readPosition(in) : null;
        return new ScanRange(
                from, to, in.bool() ? new Ranked(MatchQuality.valueOf(in.string()), readPosition(in)) : null);
    }

    private static ScanPosition readPosition(MsgpackReader in) {
        return new ScanPosition(SearchCategory.valueOf(in.string()), in.rawString());
    }

    String text() {
        MsgpackWriter out = new MsgpackWriter();
        write(from, out);
        out.bool(to != null);
        if (to != null) {
            write(to, out);
        }
        out.bool(last != null);
        if (last != null) {
            out.string(last.quality().name());
            write(last.position(), out);
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toByteArray());
    }

    private static void write(ScanPosition position, MsgpackWriter out) {
        out.string(position.kind().name());
        out.rawString(position.row());
    }
}
