package dev.praetor.interop.fault.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks the responses that clients received against the changes that a server's history lists. */
public final class Timeline {

    /** A history record. A null value stands for an absent key. */
    public record Change(
            long index,
            String key,
            @Nullable String before,
            @Nullable String after,
            String cause) {}

    /** A response that the history must confirm. */
    public sealed interface Claim {}

    /** A write of a unique value succeeded. */
    public record Acknowledged(String value, long index) implements Claim {}

    /** A write of a unique value failed its check-and-set, or was never sent. */
    public record Rejected(String value) implements Claim {}

    /** A read or event showed all keys under a prefix. */
    public record Observed(String source, String prefix, long index, Map<String, String> values) implements Claim {}

    /** A rollback to {@code target} was applied at {@code index}. */
    public record RolledBack(String prefix, long target, long index) implements Claim {}

    private final NavigableMap<String, NavigableMap<Long, Change>> keys = new TreeMap<>();
    private final Map<String, Long> applied = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    private Timeline() {}

    /** Returns the violations. The changes are in index order, and no two requests write the same value. */
    public static List<String> check(List<Change> changes, Collection<? extends Claim> claims) {
        Timeline timeline = new Timeline();
        changes.forEach(timeline::add);
        claims.forEach(timeline::verify);
        return timeline.violations;
    }

    private void add(Change change) {
        NavigableMap<Long, Change> versions = keys.computeIfAbsent(change.key(), _ -> new TreeMap<>());
        expect("HISTORY GAP", change, change.before(), valueAt(versions, change.index()));
        versions.put(change.index(), change);
        if (change.after() != null && change.cause().equals("request")) {
            expect(
                    "APPLIED TWICE",
                    change,
                    change.index(),
                    applied.computeIfAbsent(change.after(), _ -> change.index()));
        }
    }

    private void verify(Claim claim) {
        switch (claim) {
            case Acknowledged write -> expect("WRITE NOT RECORDED", write, write.index(), applied.get(write.value()));
            case Rejected write -> expect("REJECTED BUT APPLIED", write, null, applied.get(write.value()));
            case Observed read -> expect("WRONG READ", read, read.values(), at(read.prefix(), read.index()));
            case RolledBack rollback ->
                expect(
                        "WRONG ROLLBACK",
                        rollback,
                        at(rollback.prefix(), rollback.target()),
                        at(rollback.prefix(), rollback.index()));
        }
    }

    private void expect(String violation, Object subject, @Nullable Object claimed, @Nullable Object recorded) {
        if (!Objects.equals(claimed, recorded)) {
            violations.add(violation + ": " + subject + ", but the history has " + recorded);
        }
    }

    private Map<String, String> at(String prefix, long index) {
        Map<String, String> values = new TreeMap<>();
        keys.subMap(prefix, prefix + Character.MAX_VALUE)
                .forEach((key, versions) -> values.computeIfAbsent(key, _ -> valueAt(versions, index)));
        return values;
    }

    private static @Nullable String valueAt(NavigableMap<Long, Change> versions, long index) {
        Map.Entry<Long, Change> version = versions.floorEntry(index);
        return version == null ? null : version.getValue().after();
    }
}
