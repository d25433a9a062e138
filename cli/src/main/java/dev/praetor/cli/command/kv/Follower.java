package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Suspicions;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceChecks;
import dev.praetor.model.report.InstanceDrain;
import dev.praetor.model.report.InstanceReport;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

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

    static List<Follower> healthy(Collection<Follower> followers) {
        return followers.stream()
                .filter(follower -> !follower.isHidden() && !follower.isDown())
                .toList();
    }

    String service() {
        return reports.getFirst().serviceName();
    }

    long registration() {
        return reports.getFirst().registrationIndex();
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

    static boolean isCritical(InstanceReport report) {
        return report.health().equals(Verdict.CRITICAL);
    }

    @Nullable
    InstanceDrain drain() {
        return reports.getFirst().drain();
    }

    boolean isDrained() {
        return drain() != null;
    }

    boolean failedBeforeDrain() {
        InstanceDrain drain = drain();
        return drain != null && drain.afterFailure();
    }

    /** Returns whether one of the instance's own checks is critical, apart from maintenance mode. */
    boolean hasFailingCheck() {
        String check = reports.getFirst().criticalCheck();
        return !check.isEmpty() && !HealthCheck.isMaintenance(check);
    }

    /** Returns whether one of the instance's own checks is suspect, and none is critical. */
    boolean isSuspect() {
        return reports.getFirst().criticalCheck().startsWith(HealthCheck.SUSPICION);
    }

    boolean isPassing() {
        return reports.getFirst().health().equals(HealthCheck.PASSING);
    }

    boolean isStopped() {
        return !isHidden() && any(InstanceReport::isStopped);
    }

    /** Returns whether the instance cannot show that a change works. */
    boolean isDown() {
        return isCritical() || isStopped();
    }

    InstanceChecks checks() {
        return Objects.requireNonNullElse(reports.getFirst().checks(), InstanceChecks.UNKNOWN);
    }

    /** Leaves out the node's checks, unless the report does not list the checks. */
    boolean hasOwnWarning() {
        return reports.getFirst().checks() == null
                ? !isPassing()
                : !checks().warning().isEmpty();
    }

    /** Compares single checks too, because one that already warned would otherwise hide the others. */
    boolean isWorseThan(Follower earlier) {
        return !isHidden()
                && !earlier.isCritical()
                && (isCritical()
                        || (earlier.isPassing() && !isPassing())
                        || !newWarning(earlier).isEmpty());
    }

    private String newWarning(Follower earlier) {
        return checks().warning().stream()
                .filter(check -> !earlier.checks().warning().contains(check))
                .findFirst()
                .orElse("");
    }

    /** Returns the ID of one of the instance's own checks that has become worse, or an empty string. */
    String worseCheck(Follower earlier) {
        return isCritical() ? Suspicions.markedBy(reports.getFirst().criticalCheck()) : newWarning(earlier);
    }

    /** Names the check but omits its output, which may quote a secret. */
    Verdict worsened(Follower earlier) {
        String check = worseCheck(earlier);
        String name = check.isEmpty() ? "a health check" : "health check " + GoQuote.quote(check);
        return Verdict.of(id, Verdict.CRITICAL, name + (isCritical() ? " started to fail" : " started to warn"));
    }

    /** Returns the reports that are still expected on a version. None is expected from a critical instance. */
    List<InstanceReport> outstanding(Predicate<InstanceReport> hasSeen) {
        return reports.stream()
                .filter(report -> !hasSeen.test(report) && !isCritical(report))
                .toList();
    }

    /** Returns the worst that is true of the instance now. */
    Verdict state(Predicate<InstanceReport> hasSeen) {
        Verdict worst = Verdict.of(id, isDrained() ? Verdict.DRAINED : Verdict.CRITICAL, "")
                .with(drain());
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
