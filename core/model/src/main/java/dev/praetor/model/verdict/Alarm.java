package dev.praetor.model.verdict;

import dev.praetor.base.Lists;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.Problem;
import java.util.List;
import java.util.stream.Stream;

/**
 * A problem that {@code doctor} or the verdict reports, for a monitoring system. It consists only of constants, so it
 * names no service, node or key.
 *
 * @param severity {@code critical}, {@code warning} or {@code info}
 */
public record Alarm(String check, String problem, String severity) {

    /** The verdict's warning that ACLs may hide a failure. */
    public static final Alarm CATALOG_HIDDEN = new Alarm("catalog", "catalog-hidden", "warning");

    public static Alarm of(Problem problem) {
        return new Alarm(
                problem.check(),
                problem.code(),
                problem.isAdvisory() && !problem.isEarlyWarning() ? "info" : severity(problem.level()));
    }

    public static Alarm of(Symptom symptom) {
        return new Alarm(symptom.check, symptom.code(), symptom.level.text());
    }

    /** Without a leader, the catalog describes only the past, so only the findings count. */
    public static List<Alarm> of(Evidence evidence) {
        Stream<Alarm> symptoms = Stream.of(Symptom.values())
                .filter(symptom -> Verdict.hasLeader(evidence) && symptom.countIn(evidence) > 0)
                .map(Alarm::of);
        return Stream.of(
                        of(evidence.findings()).stream(),
                        symptoms,
                        Stream.of(CATALOG_HIDDEN).filter(_ -> evidence.isFiltered()))
                .flatMap(alarms -> alarms)
                .distinct()
                .toList();
    }

    public static List<Alarm> of(List<Finding> findings) {
        return findings.stream()
                .flatMap(finding -> Lists.orEmpty(finding.problems()).stream().map(code -> of(finding, code)))
                .toList();
    }

    /** A problem of a later release has the level of its finding. */
    private static Alarm of(Finding finding, String code) {
        return finding.knownProblems().stream()
                .filter(problem -> problem.code().equals(code))
                .findFirst()
                .map(Alarm::of)
                .orElseGet(() -> new Alarm(finding.id(), code, severity(finding.level())));
    }

    private static String severity(String level) {
        return Finding.severity(level) > 1 ? "critical" : "warning";
    }
}
