package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Describes the contents of a journal. Guarded by the journal's lock; readers get a copy. */
final class Manifest {

    private static final int FORMAT = 2;

    /** The objects that a rule applies to, in the records up to an index. */
    record Rule(
            HistoryKind kind, NameFilter names, @Unsigned long through) {
        Rule(NameFilter keys, @Unsigned long through) {
            this(HistoryKind.KEY, keys, through);
        }

        /** A check holds a copy of its service's tags. */
        Selection selection() {
            return kind == HistoryKind.SERVICE
                    ? Selection.of(names, kind, HistoryKind.CHECK)
                    : Selection.of(names, kind);
        }

        boolean covers(HistoryRecord record) {
            return record.index() <= through
                    && Section.of(record.kind()) == Section.of(kind)
                    && selection().matcher().test(record);
        }

        /** Returns a covered record without the values that this rule erases. */
        HistoryRecord erase(HistoryRecord record) {
            return record.kind() == kind
                    ? record.erased()
                    : record.withVersions(
                            HistoryObjects.checkWithoutTags(record.before()),
                            HistoryObjects.checkWithoutTags(record.after()));
        }
    }

    /** Consecutive segment IDs, including the first and the last. */
    record IdRange(int first, int last) {}

    private final List<SectionLog> sections = new ArrayList<>();

    /** Erasures that the store does not reflect yet. Readers apply them. */
    final List<Rule> erasures = new ArrayList<>();

    /**
     * The key prefixes that were not recorded, each up to the index at which its exclusion ended. That index is
     * {@link Long#MAX_VALUE} for a prefix that is still excluded.
     */
    final List<Rule> exclusions = new ArrayList<>();

    /** The index of the last command that the journal has seen. */
    @Unsigned
    long head;

    /** The time of that command. */
    long millis;

    /**
     * The highest time of any command so far. A replayed command cannot be later than this, so a later one at an old
     * index shows that the journal belongs to another Raft log.
     */
    long maxMillis;

    final ClockSteps steps = new ClockSteps();

    /** The Raft term of the last command, from which elections are detected. 0 before the first; -1 after a gap. */
    long term;

    int nextSegment;

    /** Readers see a history that begins after this index. Only test servers set it, so it is not saved. */
    @Unsigned
    long origin;

    Manifest() {
        Section.ALL.forEach(_ -> sections.add(new SectionLog()));
    }

    SectionLog section(Section section) {
        return sections.get(section.number());
    }

    /** Returns the IDs that were assigned but are not listed, in ascending order. */
    List<IdRange> unlisted() {
        SortedSet<Integer> ends = new TreeSet<>(List.of(nextSegment));
        sections.forEach(section -> section.segments.forEach(segment -> ends.add(segment.id())));
        List<IdRange> ranges = new ArrayList<>();
        int first = 0;
        for (int end : ends) {
            if (first < end) {
                ranges.add(new IdRange(first, end - 1));
            }
            first = end + 1;
        }
        return ranges;
    }

    /** Returns a record without the values that were erased. */
    HistoryRecord masked(HistoryRecord record) {
        HistoryRecord masked = record;
        for (Rule erasure : erasures) {
            if (erasure.covers(record)) {
                masked = erasure.erase(masked);
            }
        }
        return masked;
    }

    /**
     * Applies the configured exclusions. A prefix that is no longer excluded is recorded from now on. The earlier records
     * of a new prefix are hidden for good, so their values are erased.
     *
     * @return whether there is anything new to erase
     */
    boolean exclude(List<String> prefixes) {
        long floor = section(Section.KEYS).floor;
        boolean erasing = false;
        for (String prefix : prefixes) {
            if (!section(Section.KEYS).segments.isEmpty() && !isExcluded(Bytes.of(prefix), head)) {
                erasures.add(new Rule(new NameFilter(Bytes.of(prefix), true), head));
                erasing = true;
            }
        }
        exclusions.replaceAll(rule -> new Rule(rule.names(), Math.min(rule.through(), head)));
        exclusions.removeIf(rule ->
                rule.through() <= floor || prefixes.contains(rule.names().name().utf8()));
        prefixes.forEach(prefix -> exclusions.add(new Rule(new NameFilter(Bytes.of(prefix), true), Long.MAX_VALUE)));
        return erasing;
    }

    /** Whether the changes of a key at an index are not recorded. */
    boolean isExcluded(Bytes key, @Unsigned long index) {
        for (Rule exclusion : exclusions) {
            if (index <= exclusion.through() && exclusion.names().matches(key)) {
                return true;
            }
        }
        return false;
    }

    /** Forgets all records and continues after an index. Returns the segments to drop. */
    List<Segment> restart(@Unsigned long index, long nowMillis) {
        List<Segment> dropped = new ArrayList<>();
        for (Section section : Section.ALL) {
            dropped.addAll(section(section).segments);
            SectionLog empty = new SectionLog();
            empty.floor = index;
            empty.floorMillis = index == 0 ? 0 : nowMillis;
            empty.incomplete = index != 0;
            sections.set(section.number(), empty);
        }
        steps.truncate(index);
        erasures.clear();
        exclusions.removeIf(rule -> rule.through() != Long.MAX_VALUE);
        head = index;
        term = index == 0 ? 0 : -1;
        return dropped;
    }

    /** Removes everything up to the origin from a reader's copy. */
    void applyOrigin() {
        if (origin != 0) {
            sections.forEach(section -> section.forgetThrough(origin));
            steps.forgetThrough(origin);
        }
    }

    Manifest copy() {
        Manifest copy = new Manifest();
        Section.ALL.forEach(
                section -> copy.sections.set(section.number(), section(section).copy()));
        copy.erasures.addAll(erasures);
        copy.exclusions.addAll(exclusions);
        copy.head = head;
        copy.origin = origin;
        copy.millis = millis;
        copy.maxMillis = maxMillis;
        copy.steps.addAll(steps);
        copy.term = term;
        copy.nextSegment = nextSegment;
        return copy;
    }

    byte[] encode() {
        MsgpackWriter out = new MsgpackWriter();
        out.int32(FORMAT);
        out.uint64(head);
        out.int64(maxMillis);
        out.int64(term);
        out.int32(nextSegment);
        sections.forEach(section -> section.write(out));
        write(erasures, out);
        write(exclusions, out);
        // A stored manifest may end here.
        out.int64(millis);
        steps.write(out);
        // Only a cluster that can no longer be downgraded erases anything but keys.
        boolean hasKinds = erasures.stream().anyMatch(rule -> rule.kind() != HistoryKind.KEY);
        if (hasKinds || section(Section.KEYS).evictions.newest() != null) {
            section(Section.KEYS).writeEvictions(out);
        }
        if (hasKinds) {
            erasures.forEach(rule -> out.int32(rule.kind().code()));
        }
        return out.toByteArray();
    }

    /** @throws MsgpackException if the bytes are damaged or have a later format */
    static Manifest decode(byte[] encoded) {
        MsgpackReader in = new MsgpackReader(encoded);
        int format = in.int32();
        if (format != FORMAT) {
            throw new MsgpackException(
                    "the journal has format " + format + ", but this release reads format " + FORMAT);
        }
        Manifest manifest = new Manifest();
        manifest.head = in.uint64();
        manifest.maxMillis = in.int64();
        manifest.term = in.int64();
        manifest.nextSegment = in.int32();
        manifest.sections.replaceAll(_ -> SectionLog.read(in));
        read(in, manifest.erasures);
        read(in, manifest.exclusions);
        manifest.millis = manifest.maxMillis;
        if (in.position() < encoded.length) {
            manifest.millis = in.int64();
            manifest.steps.read(in);
        }
        if (in.position() < encoded.length) {
            SectionLog keys = SectionLog.read(in);
            keys.evictions = Evictions.read(in);
            manifest.sections.set(Section.KEYS.number(), keys);
        }
        if (in.position() < encoded.length) {
            manifest.erasures.replaceAll(
                    rule -> new Rule(HistoryKind.ofCode(in.int32()), rule.names(), rule.through()));
        }
        return manifest;
    }

    private static void write(List<Rule> rules, MsgpackWriter out) {
        out.int32(rules.size());
        for (Rule rule : rules) {
            out.rawString(rule.names().name());
            out.bool(rule.names().prefix());
            out.uint64(rule.through());
        }
    }

    private static void read(MsgpackReader in, List<Rule> rules) {
        for (int remaining = in.int32(); remaining > 0; remaining--) {
            rules.add(new Rule(new NameFilter(in.rawString(), in.bool()), in.uint64()));
        }
    }
}
