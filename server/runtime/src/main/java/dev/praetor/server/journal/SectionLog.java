package dev.praetor.server.journal;

import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.List;

/** The segments of one section, oldest first, and how far back they are complete. Owned by its {@link Manifest}. */
final class SectionLog {

    final List<Segment> segments = new ArrayList<>();

    /** Every record above this index is stored, unless it was evicted. Those at or below it are hidden. */
    @Unsigned
    long floor;

    /** Every record after this time is above the floor. */
    long floorMillis;

    /** Whether records below the floor were lost rather than expired, so that a peer may have them. */
    boolean incomplete;

    /** The position of the oldest record copied from a peer, as a cursor; empty if there is none. */
    String copied = "";

    /** Only the section of keys has any. */
    Evictions evictions = Evictions.NONE;

    long bytes() {
        long total = 0;
        for (Segment segment : segments) {
            total += segment.bytes();
        }
        return total;
    }

    /** Hides the records up to an index for good. */
    void expire(@Unsigned long index, long millis) {
        if (index > floor) {
            floor = index;
            floorMillis = millis;
            evictions = evictions.from(index);
        }
        incomplete = false;
    }

    /** Forgets the records at or below the floor, so that they can be copied again without duplicates. */
    void forgetHidden() {
        forgetThrough(floor);
        copied = "";
    }

    void forgetThrough(@Unsigned long index) {
        segments.removeIf(segment -> segment.lastIndex() <= index);
        segments.replaceAll(segment -> segment.above(index));
        evictions = evictions.from(index + 1);
    }

    SectionLog copy() {
        SectionLog copy = new SectionLog();
        copy.segments.addAll(segments);
        copy.floor = floor;
        copy.floorMillis = floorMillis;
        copy.incomplete = incomplete;
        copy.copied = copied;
        copy.evictions = evictions;
        return copy;
    }

    void write(MsgpackWriter out) {
        out.uint64(floor);
        out.int64(floorMillis);
        out.bool(incomplete);
        out.string(copied);
        out.int32(segments.size());
        segments.forEach(segment -> segment.write(out));
    }

    /** Writes the section with its evictions. The format repeats the section, which replaces the first copy. */
    void writeEvictions(MsgpackWriter out) {
        write(out);
        evictions.write(out);
    }

    static SectionLog read(MsgpackReader in) {
        SectionLog log = new SectionLog();
        log.floor = in.uint64();
        log.floorMillis = in.int64();
        log.incomplete = in.bool();
        log.copied = in.string();
        for (int remaining = in.int32(); remaining > 0; remaining--) {
            log.segments.add(Segment.read(in));
        }
        return log;
    }
}
