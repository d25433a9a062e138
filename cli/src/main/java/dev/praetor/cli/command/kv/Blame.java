package dev.praetor.cli.command.kv;

import dev.praetor.model.report.InstanceReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tells the failures that a write caused from those that began before it or with a later write. A report covers a whole
 * prefix and does not name the key at fault, so only the order of reports can show that. Pure; not thread-safe.
 */
final class Blame {

    private record Subject(Follower.Id instance, String prefix) {}

    private final Map<Follower.Id, Follower> before;

    /** The first index at which an instance accepted a prefix with the write in it. */
    private final Map<Subject, Long> acceptedAt = new HashMap<>();

    Blame(Map<Follower.Id, Follower> before) {
        this.before = before;
    }

    void accepted(Follower follower) {
        follower.reports()
                .forEach(report -> acceptedAt.putIfAbsent(new Subject(follower.id(), report.prefix()), report.index()));
    }

    /** Returns why a rejection is not due to the write, or an empty string if it is. */
    String excuse(Follower follower, InstanceReport rejection) {
        Follower known = before.get(follower.id());
        // A new instance has no past, so the others of its service speak for it.
        List<Follower> witnesses = known != null
                ? List.of(known)
                : before.values().stream()
                        .filter(other -> other.service().equals(follower.service()))
                        .toList();
        long earlier = 0;
        for (Follower witness : witnesses) {
            Long accepted = acceptedAt.get(new Subject(witness.id(), rejection.prefix()));
            if (accepted != null && accepted < rejection.index()) {
                return "since a later write";
            }
            // A pending rejection may concern a value that had already been corrected.
            earlier += rejections(witness, rejection.prefix())
                    .filter(old -> !old.isOnCandidate())
                    .filter(old -> !old.pending() || old.reason().equals(rejection.reason()))
                    .count();
        }
        // Counting also works for hidden instances, which have several reports on one prefix.
        return earlier >= rejections(follower, rejection.prefix()).count() ? "already before this run" : "";
    }

    private static Stream<InstanceReport> rejections(Follower follower, String prefix) {
        return follower.reports().stream()
                .filter(report -> report.isRejected() && report.prefix().equals(prefix));
    }

    boolean wasCritical(Follower.Id instance) {
        Follower known = before.get(instance);
        return known != null && known.isCritical();
    }

    /** Returns whether a report was already outdated before the write, and has not been renewed since. */
    boolean wasStuck(Follower.Id instance, InstanceReport report) {
        Follower known = before.get(instance);
        return known != null
                && known.reports().stream()
                        .anyMatch(old ->
                                old.pending() && old.prefix().equals(report.prefix()) && old.index() == report.index());
    }
}
