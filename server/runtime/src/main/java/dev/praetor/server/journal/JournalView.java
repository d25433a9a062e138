package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.history.EvictedKey;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.Point;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.history.Rewind;
import dev.praetor.state.history.Subjects;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The journal at one index, with the state at that index. Reads may block on the disk, and throw
 * {@link HistoryException}. Records are not filtered by ACLs. Use a view briefly, on one thread: records may expire
 * while it is in use, which fails reads that need them.
 */
public final class JournalView {

    /** The bytes of records after which a page ends. */
    public static final int MAX_PAGE_BYTES = 8 << 20;

    /** The heap that a subject takes in a set, besides its bytes. */
    private static final int SUBJECT_OVERHEAD = 80;

    /** The journal that a view was taken from. */
    interface Source {
        @Unsigned
        long floor(Section section);

        Evictions evictions();

        /**
         * Returns the current segments of keys if one is no longer among them, and otherwise null.
         *
         * @throws StoreException if they are in another store than the view's
         */
        @Nullable
        List<Segment> segmentsAfterRemovalOf(Segment segment);

        /** Whether records below the floor may still arrive from a peer. */
        boolean expectsCopy(Section section);

        void failed(StoreException failure);
    }

    /**
     * Some of the selected records.
     *
     * @param next where to resume; null if there are no more records
     */
    public record Page(
            List<HistoryRecord> records, @Nullable Position next) {}

    private final StateSnapshot state;
    private final Manifest manifest;
    private final StoredRecords stored;
    private final long nowMillis;
    private final boolean enabled;
    private final Source source;

    JournalView(
            StateSnapshot state,
            Manifest manifest,
            SegmentStore store,
            long nowMillis,
            boolean enabled,
            Source source) {
        this.state = state;
        this.manifest = manifest;
        stored = new StoredRecords(manifest, store, source);
        this.nowMillis = nowMillis;
        this.enabled = enabled;
        this.source = source;
        manifest.applyOrigin();
    }

    public StateSnapshot state() {
        return state;
    }

    public @Unsigned long index() {
        return state.index();
    }

    /**
     * Returns the index of a point: for a time, that of the last record until then.
     *
     * @param parameter the name of the request parameter, for errors
     * @param sections the sections whose records after the point must be complete
     * @throws HistoryException 400 if the point is malformed or in the future, 409 if a wrong clock makes it
     *     ambiguous, 410 if records are missing
     */
    public @Unsigned long resolve(String parameter, String text, List<Section> sections) {
        return resolve(parameter, text, sections, false);
    }

    private @Unsigned long resolve(String parameter, String text, List<Section> sections, boolean strict) {
        long millis;
        Point point = Point.parse(parameter, text);
        switch (point) {
            case Point.AtIndex(long index) -> {
                if (index > index()) {
                    throw HistoryException.future(parameter, text);
                }
                new Restores(this).requireNotSkipped(index);
                requireRecords(index, sections);
                return index;
            }
            case Point.Ago(Duration duration) -> {
                if (duration.isZero()) {
                    return index();
                }
                millis = nowMillis - duration.toMillis();
            }
            case Point.AtTime(long time) -> millis = time;
        }
        if (millis > Math.max(nowMillis, manifest.millis)) {
            throw HistoryException.future(parameter, text);
        }
        Function<ClockSteps.Step, HistoryException> unreliable = step -> HistoryException.conflict(
                "Cannot resolve " + parameter + " " + GoQuote.quote(text) + " reliably: after index " + step.index()
                        + ", the servers' time changed from " + Instant.ofEpochMilli(step.from()) + " to "
                        + Instant.ofEpochMilli(step.to()) + ". Check their clocks, and use an index instead");
        ClockSteps.Bounds bounds =
                manifest.steps.bounds(millis, nowMillis, strict && point instanceof Point.Ago, unreliable);
        requireNoFutureRecords(millis, bounds, unreliable);
        @Unsigned long low = Math.max(bounds.low(), manifest.origin);
        @Unsigned long index = low;
        for (Section section : Section.ALL) {
            SectionLog log = manifest.section(section);
            if (log.floor > bounds.high() || (log.floor > low && millis < log.floorMillis)) {
                if (sections.contains(section)) {
                    throw missing(section, sections);
                }
                continue;
            }
            HistoryRecord last = stored.lastUntil(section, millis, bounds.high());
            index = Math.max(index, last == null ? log.floor : last.index());
        }
        requireRecords(index, sections);
        return Math.min(index, index());
    }

    /** Resolves the target of a rollback. Unlike a read, it rejects a duration that spans a recent forward step. */
    public @Unsigned long resolveTarget(String text, List<Section> sections) {
        return resolve("to", text, sections, true);
    }

    /**
     * Rejects a time if the searched range has records from the future. Either the leader's clock or this server's is
     * then wrong, although no step has been recorded yet.
     */
    private void requireNoFutureRecords(
            long millis, ClockSteps.Bounds bounds, Function<ClockSteps.Step, HistoryException> unreliable) {
        for (Section section : Section.ALL) {
            for (Segment segment : manifest.section(section).segments) {
                ClockSteps.Step step = new ClockSteps.Step(segment.lastIndex(), segment.lastMillis(), nowMillis);
                if (step.index() > bounds.low()
                        && step.index() <= bounds.high()
                        && ClockSteps.isFall(step.from(), nowMillis)
                        && !step.isNegligibleAt(nowMillis - millis)
                        && step.distorts(Math.min(millis, nowMillis - 1))) {
                    throw unreliable.apply(step);
                }
            }
        }
    }

    /**
     * Returns the last record of the expired prefix of a section, or null if nothing has expired. Only a prefix
     * expires, so a record that a slow clock dated too early cannot take its predecessors with it. A segment dated in
     * the future does not end the prefix, or it would block expiry until that date.
     */
    @Nullable
    HistoryRecord lastExpired(Section section, long cutoff) {
        for (Segment segment : manifest.section(section).segments) {
            if (segment.lastMillis() > cutoff && segment.firstMillis() <= nowMillis) {
                return stored.lastUntil(section, cutoff, segment.lastIndex());
            }
        }
        return stored.lastUntil(section, cutoff, Long.MAX_VALUE);
    }

    /** Returns the lowest index after which the sections are complete. */
    public @Unsigned long oldest(List<Section> sections) {
        @Unsigned long oldest = 0;
        for (Section section : sections) {
            oldest = Math.max(oldest, Math.max(manifest.section(section).floor, source.floor(section)));
        }
        return oldest;
    }

    /**
     * Checks that no record after an index is missing. Call it again after reading, in case they expired meanwhile.
     *
     * @throws HistoryException 410 otherwise, or 503 while they may still arrive from a peer
     */
    public void requireRecords(@Unsigned long index, List<Section> sections) {
        for (Section section : sections) {
            if (index < oldest(List.of(section)) && index < index()) {
                throw missing(section, sections);
            }
        }
    }

    private HistoryException missing(Section section, List<Section> needed) {
        @Unsigned long oldest = oldest(needed);
        if (source.expectsCopy(section)) {
            return HistoryException.unavailable("This server has yet to copy the history before index " + oldest
                    + " from the other servers; try again");
        }
        return HistoryException.gone(
                oldest,
                enabled
                        ? "older records have expired (history.max_age, history.max_bytes) or are not on this server"
                        : "history is disabled on this server (history.enabled)");
    }

    /**
     * Checks that the records after an index account for every change, which they do not across a restore.
     *
     * @throws HistoryException 410 otherwise
     */
    public void requireNoRestore(@Unsigned long index) {
        if (index < state.floor()) {
            throw HistoryException.gone(
                    state.floor(),
                    "a snapshot was restored, or the cluster was recovered from lost quorum, at that index");
        }
    }

    /**
     * Checks that the changes of a key after an index were recorded.
     *
     * @throws HistoryException 410 if the key is excluded
     */
    public void requireIncluded(Bytes key, @Unsigned long index) {
        @Unsigned long oldest = 0;
        for (Manifest.Rule exclusion : manifest.exclusions) {
            if (exclusion.names().matches(key)) {
                oldest = Math.max(oldest, Math.min(exclusion.through(), index()));
            }
        }
        if (index < oldest) {
            throw HistoryException.gone(oldest, "the key is excluded from history (history.exclude_prefixes)");
        }
    }

    /**
     * Checks that no selected key's records after an index were evicted. Call it after reading, because they may be
     * evicted meanwhile.
     *
     * @param matters skips the keys that the caller may not see, so that the error does not reveal them
     * @throws HistoryException 410 otherwise, with the first index at which all those keys are complete
     */
    public void requireNotEvicted(Selection selection, @Unsigned long index, Predicate<Bytes> matters) {
        if (!selection.sections().contains(Section.KEYS)) {
            return;
        }
        for (EvictedKey evicted : source.evictions().all()) {
            if (evicted.through() <= Math.max(index, manifest.origin)) {
                break;
            }
            if (selection.names().matches(evicted.key())
                    && !manifest.isExcluded(evicted.key(), evicted.through())
                    && matters.test(evicted.key())) {
                throw HistoryException.gone(
                        evicted.through(),
                        "older changes of the busy key "
                                + GoQuote.quote(evicted.key().utf8())
                                + " were dropped to make room (history.max_bytes). Use a later point, or select other"
                                + " keys");
            }
        }
        // The journal forgets an eviction once the floor passes it.
        requireRecords(index, List.of(Section.KEYS));
    }

    /** Returns the journal's current evictions, which may be newer than this view. */
    Evictions evictions() {
        return source.evictions();
    }

    /** Returns the key prefixes for which changes after an index may be missing. */
    public List<Bytes> excludedAfter(@Unsigned long index) {
        return manifest.exclusions.stream()
                .filter(exclusion -> exclusion.through() > index)
                .map(exclusion -> exclusion.names().name())
                .toList();
    }

    /**
     * Returns the first selected records of a range that pass a filter. A page also ends once it holds 8 MiB.
     *
     * @param limit at least 1
     */
    public Page page(Selection selection, Range range, Predicate<HistoryRecord> filter, int limit) {
        return page(selection, range, filter, limit, MAX_PAGE_BYTES);
    }

    /** Returns a page that ends once it holds {@code maxBytes}. */
    public Page page(Selection selection, Range range, Predicate<HistoryRecord> filter, int limit, int maxBytes) {
        return PageBuilder.merge(
                selection.sections(),
                range.newestFirst(),
                limit,
                maxBytes,
                (section, visitor) ->
                        scan(section, selection, range, record -> !filter.test(record) || visitor.test(record)));
    }

    /**
     * Returns the first record after an index of each selected object, by subject. Its {@code before} is the object at
     * that index, and it has only the {@linkplain Rewind#essentials essentials}. Excluded keys are skipped.
     *
     * @throws HistoryException 410 if records are missing, 503 if they need too much memory
     */
    public Map<Bytes, HistoryRecord> firstChanges(Selection selection, @Unsigned long index) {
        return firstChanges(selection, index, _ -> true, record -> record, new ReadBudget());
    }

    /**
     * Like {@link #firstChanges(Selection, long)}, but keeps only the objects and values that the caller needs.
     *
     * @param filter skips objects at no cost; once it rejects a record, it must reject the object's later ones
     * @param reduce returns the part of an object's first record to keep, or null
     */
    public Map<Bytes, HistoryRecord> firstChanges(
            Selection selection,
            @Unsigned long index,
            Predicate<HistoryRecord> filter,
            Function<HistoryRecord, @Nullable HistoryRecord> reduce,
            ReadBudget budget) {
        Map<Bytes, HistoryRecord> changes = new LinkedHashMap<>();
        Set<Bytes> discarded = new HashSet<>();
        Consumer<HistoryRecord> keepIfFirst = record -> {
            Bytes subject = Subjects.of(record);
            if (changes.containsKey(subject) || discarded.contains(subject)) {
                return;
            }
            HistoryRecord kept = reduce.apply(Rewind.essentials(record));
            budget.charge((long) SUBJECT_OVERHEAD + subject.length() + (kept == null ? 0 : kept.size()));
            if (kept == null) {
                discarded.add(subject);
            } else {
                changes.put(subject, kept);
            }
        };
        for (Section section : selection.sections()) {
            boolean oneObject = section == Section.KEYS && !selection.names().prefix();
            scan(section, selection, Range.of(index, index(), false), record -> {
                boolean excluded = section == Section.KEYS && manifest.isExcluded(record.name(), index + 1);
                if (!excluded && filter.test(record)) {
                    keepIfFirst.accept(record);
                }
                return !oneObject;
            });
        }
        requireRecords(index, selection.sections());
        return changes;
    }

    /** Visits the selected records of one section until the visitor returns false. */
    public void scan(Section section, Selection selection, Range range, Predicate<HistoryRecord> visitor) {
        Predicate<HistoryRecord> matcher = selection.matcher();
        stored.scan(section, selection.terms(section), range.within(0, index()), record -> {
            boolean skipped = !matcher.test(record) || (section == Section.KEYS && isHiddenKey(record));
            return skipped || visitor.test(manifest.masked(record));
        });
    }

    private boolean isHiddenKey(HistoryRecord record) {
        return manifest.isExcluded(record.name(), record.index())
                || manifest.section(Section.KEYS).evictions.covers(record);
    }

    Manifest manifest() {
        return manifest;
    }
}
