package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.base.Lists;
import dev.praetor.base.time.Clock;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.EraseRequest;
import dev.praetor.model.history.EvictedKey;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryOp;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.JournalCopy;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.CommandChanges;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.Stamp;
import dev.praetor.state.history.Recorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Adds records to a store, enforces retention and keeps the manifest in step. Guarded by the journal's lock. */
final class JournalWriter {

    /** A segment holds this fraction of the size and age limits. */
    static final int SEGMENTS = 16;

    /** The bytes that each section keeps while the disk is nearly full or unusable. */
    static final long MIN_BYTES = 4 << 20;

    final SegmentStore store;
    final Manifest manifest;

    /** Dropped segments whose records may still be in the store's files. */
    private final SortedSet<Integer> unpurged = new TreeSet<>();

    private final long maxBytes;

    /** How far the section of keys may exceed its limit while it waits for the {@link Evictor}. */
    private final long slack;

    private final long maxAgeMillis;
    private final Predicate<Bytes> excluded;

    /** For each section, a lower bound on the bytes that fit before it must be trimmed. */
    private final long[] roomLeft = new long[Section.ALL.size()];

    /** For each section, the bytes that the current command has added. */
    private final long[] commandBytes = new long[Section.ALL.size()];

    /** While set, segments are small, so that {@link #shed} can keep just the newest records. */
    boolean lowDisk;

    /** Whether the saved manifest lacks a segment. */
    private boolean newSegment;

    /** The index of the newest record, or of the last gap. */
    @Unsigned
    long lastRecord;

    JournalWriter(SegmentStore store, Manifest manifest, long maxBytes, long slack, Duration maxAge) {
        this.store = store;
        this.manifest = manifest;
        this.maxBytes = maxBytes;
        this.slack = slack;
        this.maxAgeMillis = maxAge.toMillis();
        this.excluded = key -> manifest.isExcluded(key, Long.MAX_VALUE);
        for (Section section : Section.ALL) {
            SectionLog log = manifest.section(section);
            lastRecord = Math.max(
                    lastRecord,
                    log.segments.isEmpty() ? log.floor : log.segments.getLast().lastIndex());
        }
    }

    /** Records a command that follows the manifest's head. An unstamped command gets the local time. */
    void record(CommandChanges changes, Clock clock) {
        Stamp stamp = changes.command().stamp();
        long millis = timeOf(changes.index(), stamp, clock);
        Author author = stamp == null ? Author.UNKNOWN : stamp.author();
        Recorder.record(changes, millis, author, excluded, this::add);
        finish(changes.index(), changes.command(), millis);
    }

    /** Records a user restore or a recovery from lost quorum, as {@link Restores} describes. */
    void recordRestore(@Unsigned long previous, @Unsigned long index, Command command, Clock clock) {
        Stamp stamp = command.stamp();
        long millis = timeOf(index, stamp, clock);
        boolean recovery = RestoreRequest.RECOVERY.equals(command.request());
        Author unstamped = recovery ? Author.CLUSTER : Author.UNKNOWN;
        add(event(
                index,
                millis,
                HistoryKind.RESTORE,
                recovery ? Restores.RECOVERY : "",
                Long.toUnsignedString(previous),
                stamp == null ? unstamped : stamp.author()));
        finish(index, command, millis);
    }

    private long timeOf(@Unsigned long index, @Nullable Stamp stamp, Clock clock) {
        long millis = ClockSteps.next(manifest.millis, stamp == null ? clock.wallMillis() : stamp.millis());
        manifest.steps.addIfFell(lastRecord, manifest.millis, index, millis);
        return millis;
    }

    private void finish(@Unsigned long index, Command command, long millis) {
        Stamp stamp = command.stamp();
        if (stamp != null && manifest.term >= 0 && stamp.term() > manifest.term) {
            add(event(index, millis, HistoryKind.LEADER, stamp.leader(), "", Author.CLUSTER));
        }
        if (command.request() instanceof EraseRequest erase) {
            HistoryKind kind = erase.erasedKind();
            if (kind != null) {
                manifest.erasures.add(new Manifest.Rule(kind, erase.names(), index));
            }
        }
        manifest.head = index;
        manifest.millis = millis;
        manifest.maxMillis = Math.max(manifest.maxMillis, millis);
        manifest.term = stamp == null ? manifest.term : stamp.term();
        if (lastRecord == index) {
            trim();
            Arrays.fill(commandBytes, 0);
        }
    }

    /**
     * Stores a record, unless its command has already exceeded the section's size limit. {@link #trim} will then drop
     * all records of that command, so storing more of them would only fill the disk.
     */
    private void add(HistoryRecord record) {
        Section section = Section.of(record.kind());
        lastRecord = record.index();
        if (commandBytes[section.number()] <= maxBytes) {
            commandBytes[section.number()] += record.size();
            append(section, record);
        }
    }

    private static HistoryRecord event(
            @Unsigned long index, long millis, HistoryKind kind, String name, String id, Author author) {
        return new HistoryRecord(index, millis, kind, Bytes.of(name), "", id, HistoryOp.UPDATE, author, null, null);
    }

    private void append(Section section, HistoryRecord record) {
        SectionLog log = manifest.section(section);
        long millis = record.millis();
        if (log.segments.isEmpty()) {
            log.floorMillis = Math.min(log.floorMillis, millis);
        }
        Segment open = log.segments.isEmpty() ? null : log.segments.getLast();
        if (open == null
                || isFull(open)
                || millis < open.lastMillis()
                || millis - open.firstMillis() > maxAgeMillis / SEGMENTS) {
            open = Segment.empty(manifest.nextSegment++);
            log.segments.add(open);
            newSegment = true;
        }
        List<HistoryRecord> records = List.of(record);
        Segment grown = open.with(records);
        log.segments.set(log.segments.size() - 1, grown);
        roomLeft[section.number()] -= grown.bytes() - open.bytes();
        store.add(open.id(), records);
    }

    private boolean isFull(Segment segment) {
        return segment.bytes() >= maxBytes / SEGMENTS || (lowDisk && segment.bytes() >= MIN_BYTES / 4);
    }

    /**
     * Drops the oldest segments of sections that exceed their limit. The manifest is saved between commands only, so
     * that a replay after a crash starts with a whole command.
     */
    private void trim() {
        boolean changed = newSegment;
        newSegment = false;
        for (Section section : Section.ALL) {
            if (roomLeft[section.number()] > 0) {
                continue;
            }
            SectionLog log = manifest.section(section);
            boolean mayWait = section == Section.KEYS && commandBytes[section.number()] <= maxBytes;
            while (log.bytes() - (mayWait ? slack : 0) > maxBytes) {
                dropOldest(log);
                dropHidden(log);
                changed = true;
            }
            roomLeft[section.number()] = maxBytes - log.bytes();
        }
        if (changed) {
            store.save(manifest);
        }
    }

    /** Whether the last command left the section of keys above its limit. */
    boolean needsEviction() {
        return roomLeft[Section.KEYS.number()] < 0;
    }

    /** Drops the oldest segment of keys, unless the section has changed so that it is no longer the given one. */
    void dropOldestKeys(Segment oldest) {
        SectionLog log = manifest.section(Section.KEYS);
        if (log.segments.indexOf(oldest) == 0) {
            dropOldest(log);
            dropHidden(log);
            saveKeys();
        }
    }

    /**
     * Replaces adjacent segments of keys with one that lacks their evicted records. If they have changed since they
     * were read, it drops the replacement instead.
     */
    void replace(List<Segment> sources, Segment replacement, Collection<EvictedKey> evicted) {
        SectionLog log = manifest.section(Section.KEYS);
        int start = Collections.indexOfSubList(log.segments, sources);
        if (start < 0) {
            drop(replacement.id());
        } else {
            log.segments.subList(start, start + sources.size()).clear();
            if (replacement.bytes() > 0) {
                log.segments.add(start, replacement);
            }
            log.evictions = log.evictions.with(evicted).from(log.floor);
            sources.forEach(source -> drop(source.id()));
        }
        saveKeys();
    }

    private void saveKeys() {
        roomLeft[Section.KEYS.number()] =
                maxBytes - manifest.section(Section.KEYS).bytes();
        store.save(manifest);
    }

    /** Drops the stored segments that the manifest does not list. A crash during a rewrite leaves one behind. */
    void dropUnlisted(List<Integer> stored) {
        List<Integer> unlisted = new ArrayList<>(stored);
        for (Section section : Section.ALL) {
            unlisted.removeAll(
                    manifest.section(section).segments.stream().map(Segment::id).toList());
        }
        if (!unlisted.isEmpty()) {
            unlisted.forEach(this::drop);
            store.save(manifest);
        }
    }

    /** Raises a section's floor to an expired record, and drops the segments that are then completely hidden. */
    void expire(Section section, HistoryRecord newestExpired) {
        SectionLog log = manifest.section(section);
        log.expire(newestExpired.index(), newestExpired.millis());
        dropHidden(log);
        store.save(manifest);
    }

    /**
     * Drops the oldest segments of the largest sections to free some bytes, but keeps {@link #MIN_BYTES} of each. The
     * records can be copied from a peer later.
     *
     * @return the bytes dropped
     */
    long shed(long bytes) {
        long dropped = 0;
        while (dropped < bytes) {
            SectionLog log = Section.ALL.stream()
                    .map(manifest::section)
                    .filter(each -> !each.segments.isEmpty()
                            && each.bytes() - each.segments.getFirst().bytes() >= MIN_BYTES)
                    .max(Comparator.comparingLong(SectionLog::bytes))
                    .orElse(null);
            if (log == null) {
                break;
            }
            dropped += log.segments.getFirst().bytes();
            dropOldest(log);
            log.incomplete = true;
            store.scan(log.segments.getFirst().id(), List.of(), Range.of(0, manifest.head, false), oldest -> {
                log.copied = Position.of(oldest).cursor();
                return false;
            });
            store.save(manifest);
        }
        return dropped;
    }

    /**
     * Fills this writer's empty store with the newest records that fit, from a store that can no longer be written.
     *
     * @param failed holds the segments that the manifest lists
     * @throws StoreException if it cannot be read either
     */
    void salvage(SegmentStore failed) {
        for (Section section : Section.ALL) {
            SectionLog log = manifest.section(section);
            PageBuilder newest = new PageBuilder(Integer.MAX_VALUE, maxBytes);
            for (Segment segment : log.segments.reversed()) {
                failed.scan(segment.id(), List.of(), Range.of(log.floor, manifest.head, true), record -> {
                    boolean fits = newest.offer(record);
                    if (!fits) {
                        log.expire(record.index(), record.millis());
                    }
                    return fits;
                });
            }
            log.segments.clear();
            log.copied = "";
            for (HistoryRecord record : newest.build().records().reversed()) {
                if (record.index() > log.floor) {
                    append(section, record);
                }
            }
        }
    }

    /** Drops the segments at or below the floor. There can be several, because one command can fill many segments. */
    private void dropHidden(SectionLog log) {
        while (!log.segments.isEmpty() && log.segments.getFirst().lastIndex() <= log.floor) {
            dropOldest(log);
        }
    }

    private void dropOldest(SectionLog log) {
        Segment oldest = log.segments.removeFirst();
        log.expire(oldest.lastIndex(), oldest.lastMillis());
        drop(oldest.id());
    }

    private void drop(int segment) {
        store.drop(segment);
        unpurged.add(segment);
    }

    /**
     * Returns the ranges of dropped segments to purge. There is at most one more than there are listed segments, however
     * many were dropped.
     *
     * @param all includes those that were dropped before the store was opened
     */
    List<Manifest.IdRange> takeUnpurged(boolean all) {
        List<Manifest.IdRange> ranges = manifest.unlisted().stream()
                .filter(range ->
                        all || !unpurged.subSet(range.first(), range.last() + 1).isEmpty())
                .toList();
        unpurged.clear();
        return ranges;
    }

    /** Starts over after a gap that ends at an index. The older records are dropped, because holes are not allowed. */
    void restart(@Unsigned long index, long nowMillis) {
        manifest.restart(index, nowMillis).forEach(segment -> drop(segment.id()));
        lastRecord = index;
        store.save(manifest);
    }

    /** Whether a section can take a page from a peer now. Half of the slack is left for new records. */
    boolean acceptsCopy(Section section) {
        long bytes = manifest.section(section).bytes();
        return (!lowDisk || bytes < MIN_BYTES) && bytes - slack / 2 <= maxBytes;
    }

    /** Adds a page of older records from a peer. It must continue where the section's records begin. */
    void prepend(Section section, JournalCopy page) {
        SectionLog log = manifest.section(section);
        List<HistoryRecord> newestFirst = page.records() == null ? List.of() : page.records();
        for (String prefix : page.excluded() == null ? List.<String>of() : page.excluded()) {
            if (!manifest.isExcluded(Bytes.of(prefix), log.floor)) {
                manifest.exclusions.add(new Manifest.Rule(new NameFilter(Bytes.of(prefix), true), log.floor));
            }
        }
        // This journal has its own records above the floor, whatever the peer has evicted.
        log.evictions = log.evictions.with(Lists.orEmpty(page.evicted()).stream()
                .map(each ->
                        each.through() <= log.floor ? each : new EvictedKey(each.key(), log.floor, log.floorMillis))
                .toList());
        // The oldest records arrive last, and must not be crowded out by those that the evictor has yet to remove.
        long room = maxBytes - log.bytes() + (section == Section.KEYS ? slack : 0);
        List<HistoryRecord> accepted = new ArrayList<>();
        HistoryRecord oldest = null;
        for (HistoryRecord record : newestFirst) {
            oldest = record;
            room -= record.size();
            if (room < 0) {
                log.incomplete = false;
                break;
            }
            if (record.kind() != HistoryKind.KEY || !excluded.test(record.name())) {
                accepted.add(manifest.masked(record));
            }
        }
        int start = 0;
        long runBytes = 0;
        for (int end = 1; end <= accepted.size(); end++) {
            runBytes += accepted.get(end - 1).size();
            if (end == accepted.size()
                    || runBytes >= maxBytes / SEGMENTS
                    || accepted.get(end).millis() > accepted.get(end - 1).millis()) {
                insert(log, accepted.subList(start, end).reversed());
                start = end;
                runBytes = 0;
            }
        }
        if (oldest != null) {
            // More records of the oldest index may follow, so it stays hidden.
            log.floor = oldest.index();
            log.floorMillis = oldest.millis();
            log.copied = Position.of(oldest).cursor();
        }
        if (room >= 0 && page.next().isEmpty() && page.floor() < log.floor) {
            log.floor = page.floor();
            log.floorMillis = page.floorMillis();
        }
        roomLeft[section.number()] = 0;
        store.save(manifest);
    }

    private void insert(SectionLog log, List<HistoryRecord> records) {
        Segment first = log.segments.isEmpty() ? null : log.segments.getFirst();
        HistoryRecord newest = records.getLast();
        if (first != null) {
            manifest.steps.addIfFell(newest.index(), newest.millis(), first.firstIndex(), first.firstMillis());
        }
        if (first == null
                || newest.millis() > first.firstMillis()
                || isFull(first)
                || first.lastMillis() - records.getFirst().millis() > maxAgeMillis / SEGMENTS) {
            first = Segment.empty(manifest.nextSegment++);
            log.segments.addFirst(first);
        }
        log.segments.set(0, first.with(records));
        store.add(first.id(), records);
    }
}
