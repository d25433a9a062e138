package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * An instance with its reports, one for each prefix. Redacted reports cannot be told apart, so together they form one
 * follower, {@link Id#HIDDEN}, whose health is not judged.
 */
record Follower(Id id, List<InstanceReport> reports) {

    record Id(String node, String serviceId) {
        static final Id HIDDEN = new Id("", "");

        static Id of(InstanceReport report) {
            return new Id(report.node(), report.serviceId());
        }
    }

    /** Groups the selected reports by instance, in their order. */
    static Map<Id, Follower> group(List<InstanceReport> reports, Predicate<InstanceReport> selected) {
        Map<Id, Follower> followers = new LinkedHashMap<>();
        reports.stream()
                .filter(selected)
                .collect(Collectors.groupingBy(Id::of, LinkedHashMap::new, Collectors.toList()))
                .forEach((id, own) -> followers.put(id, new Follower(id, own)));
        return followers;
    }

    String service() {
        return reports.getFirst().serviceName();
    }

    boolean any(Predicate<InstanceReport> condition) {
        return reports.stream().anyMatch(condition);
    }

    boolean isHidden() {
        return reports.getFirst().isRedacted();
    }

    boolean isCritical() {
        return !isHidden() && isCritical(reports.getFirst());
    }

    private static boolean isCritical(InstanceReport report) {
        return report.health().equals(Verdict.CRITICAL);
    }

    /** Names the check but omits its output, which may quote a secret. */
    Verdict turnedCritical() {
        String check = reports.getFirst().criticalCheck();
        String name = check.isEmpty() ? "a health check" : "health check " + GoQuote.quote(check);
        return Verdict.of(id, Verdict.CRITICAL, name + " started to fail");
    }

    /** Returns the reports that are still expected on a version. None is expected from a critical instance. */
    List<InstanceReport> outstanding(Predicate<InstanceReport> hasSeen) {
        return reports.stream()
                .filter(report -> !hasSeen.test(report) && !isCritical(report))
                .toList();
    }

    /** Returns the worst that is true of the instance now. */
    Verdict state(Predicate<InstanceReport> hasSeen) {
        Verdict worst = Verdict.of(id, Verdict.CRITICAL, "");
        for (InstanceReport report : reports.stream().filter(hasSeen).toList()) {
            if (report.isRejected()) {
                return Verdict.of(report, "");
            }
            if (!isCritical() && !worst.is(ConfigReport.RESTART_NEEDED)) {
                worst = Verdict.of(report, "");
            }
        }
        return outstanding(hasSeen).isEmpty() ? worst : Verdict.of(id, Verdict.PENDING, "");
    }
}
