package dev.praetor.cli.command.kv;

import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides from their reports how instances took a change. It waits for the instances that were not critical before the
 * write, and that followed a prefix of a changed key. An instance that starts later reads the new values anyway, and one
 * that was already critical says nothing about the change. Not thread-safe.
 */
final class Rollout {

    static final String CRITICAL = "critical";
    static final String SILENT = "silent";

    /** @param status that of a report, {@link #CRITICAL} or {@link #SILENT} */
    record Verdict(String node, String serviceId, String status, String reason) {

        boolean isFailure() {
            return status.equals(ConfigReport.REJECTED) || status.equals(CRITICAL) || status.equals(SILENT);
        }
    }

    private record Instance(String node, String serviceId) {}

    private record Followed(Instance instance, String prefix) {

        static Followed of(InstanceReport report) {
            return new Followed(new Instance(report.node(), report.serviceId()), report.prefix());
        }
    }

    private final Map<Instance, List<String>> prefixes = new LinkedHashMap<>();
    private final Map<Instance, Verdict> verdicts = new LinkedHashMap<>();

    /** @param before the reports from before the write */
    Rollout(List<InstanceReport> before, Collection<String> changedKeys) {
        NavigableSet<String> keys = new TreeSet<>(changedKeys);
        for (InstanceReport report : before) {
            String first = keys.ceiling(report.prefix());
            if (first != null
                    && first.startsWith(report.prefix())
                    && !report.health().equals(CRITICAL)) {
                prefixes.computeIfAbsent(Followed.of(report).instance(), _ -> new ArrayList<>())
                        .add(report.prefix());
            }
        }
    }

    boolean isEmpty() {
        return prefixes.isEmpty();
    }

    /** Takes the current reports. An instance that deregisters after it applied the change keeps that verdict. */
    void update(List<InstanceReport> reports, @Unsigned long written) {
        Map<Followed, InstanceReport> current = new LinkedHashMap<>();
        reports.forEach(report -> current.put(Followed.of(report), report));
        prefixes.forEach((instance, followed) -> {
            Verdict verdict = judge(instance, followed, current, written);
            if (verdict != null) {
                verdicts.put(instance, verdict);
            }
        });
    }

    private static @Nullable Verdict judge(
            Instance instance, List<String> followed, Map<Followed, InstanceReport> current, @Unsigned long written) {
        boolean complete = true;
        boolean critical = false;
        InstanceReport worst = null;
        for (String prefix : followed) {
            InstanceReport report = current.get(new Followed(instance, prefix));
            critical |= report != null && report.health().equals(CRITICAL);
            if (report == null || !report.covers(written)) {
                complete = false;
            } else if (report.isRejected()) {
                return verdict(instance, report.status(), report.reason());
            } else if (worst == null || report.status().equals(ConfigReport.RESTART_NEEDED)) {
                worst = report;
            }
        }
        if (critical) {
            return verdict(instance, CRITICAL, "a health check started to fail");
        }
        return complete && worst != null ? verdict(instance, worst.status(), worst.reason()) : null;
    }

    private static Verdict verdict(Instance instance, String status, String reason) {
        return new Verdict(instance.node(), instance.serviceId(), status, reason);
    }

    boolean hasFailed() {
        return verdicts.values().stream().anyMatch(Verdict::isFailure);
    }

    /** Whether one instance has failed, or all have taken the change. */
    boolean isDecided() {
        return hasFailed() || verdicts.size() == prefixes.size();
    }

    /** Counts the instances without a verdict as silent. */
    void giveUp(String reason) {
        prefixes.keySet().forEach(instance -> verdicts.putIfAbsent(instance, verdict(instance, SILENT, reason)));
    }

    /** Returns the verdicts so far, in the order of the reports. */
    List<Verdict> verdicts() {
        List<Verdict> known = new ArrayList<>();
        for (Instance instance : prefixes.keySet()) {
            Verdict verdict = verdicts.get(instance);
            if (verdict != null) {
                known.add(verdict);
            }
        }
        return known;
    }
}
