package dev.praetor.model.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.verdict.Evidence.Coverage;
import dev.praetor.model.verdict.Verdict.Level;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class VerdictTest {

    private static Finding finding(Problem problem) {
        Observation seen = problem.observed("");
        return new Finding(seen.id(), seen.level(), "", "", List.of(problem.code()));
    }

    private static Verdict judge(String leader, int missingServers, Finding... findings) {
        return Verdict.ofDatacenter(new Evidence(
                leader,
                Coverage.ALL,
                false,
                false,
                CatalogHealth.EMPTY.counts(),
                0,
                missingServers,
                0,
                0,
                List.of(findings)));
    }

    private static Verdict verdict(Level level, String... sentences) {
        return new Verdict(level, List.of(sentences));
    }

    @Test
    void countsEveryProblemAtDoctorsLevelUnlessItIsAdvisory() {
        for (Problem problem : Problem.values()) {
            Finding finding = finding(problem);
            Level expected = finding.level().equals("fail")
                    ? Level.CRITICAL
                    : problem.isAdvisory() ? Level.PASSING : Level.WARNING;
            assertThat(judge("s1", 0, finding).level()).as(problem.code()).isEqualTo(expected);
        }
    }

    @Test
    void passesADevAgentButNotOverdueBackups() {
        assertThat(judge(
                        "s1",
                        0,
                        finding(Problem.TOO_FEW_SERVERS),
                        finding(Problem.ACLS_DISABLED),
                        finding(Problem.NO_BACKUP)))
                .isEqualTo(verdict(Level.PASSING, "All checks are passing"));
        assertThat(judge("s1", 0, finding(Problem.BACKUP_OVERDUE), finding(Problem.DISK_FULL)))
                .isEqualTo(verdict(
                        Level.CRITICAL,
                        "1 doctor check is failing (disk)",
                        "1 doctor check is reporting warnings (backup)"));
    }

    @Test
    void reportsAMissingServerOnce() {
        Verdict missing = verdict(Level.WARNING, "1 server is missing");
        assertThat(judge("s1", 1)).isEqualTo(missing);
        assertThat(judge("s1", 1, finding(Problem.SERVER_MISSING))).isEqualTo(missing);
    }

    @Test
    void passesAfterAServerHasLeft() {
        assertThat(judge("s1", 0, finding(Problem.SERVER_NOT_REVOKED)).level()).isEqualTo(Level.PASSING);
    }

    @Test
    void countsAProblemOfALaterRelease() {
        Finding mixed = new Finding("backup", "warn", "", "", List.of("no-backup", "not-invented-yet"));
        assertThat(judge("s1", 0, mixed).level()).isEqualTo(Level.WARNING);
    }

    @Test
    void describesOnlyThePastWithoutALeader() {
        assertThat(judge("", 0, finding(Problem.QUORUM_LOST)))
                .isEqualTo(verdict(
                        Level.UNKNOWN,
                        "There is no leader, so health may be out of date",
                        "Last known state: All checks are passing"));
    }

    /** Each argument lists one instance's critical checks. Returns the verdicts on the datacenter and the service. */
    private static List<Verdict> judgeService(String... instances) {
        List<CatalogHealth.Instance> web = Stream.of(instances)
                .map(checks -> new CatalogHealth.Instance(
                        new CatalogHealth.Key("", "web", "n", checks),
                        new CatalogHealth.Key("", "", "n", ""),
                        Stream.of(checks.split(" ", -1))
                                .map(id ->
                                        new FailingCheck("n", id, checks, "web", "", HealthState.CRITICAL, "", "", 0))
                                .toList()))
                .toList();
        CatalogHealth health = CatalogHealth.ofService("web", web, List.of());
        Evidence evidence = new Evidence("s1", Coverage.ALL, false, false, health.counts(), 0, 0, 0, 0, List.of());
        return List.of(Verdict.ofDatacenter(evidence), Verdict.ofService("web", health, evidence));
    }

    @Test
    void onlyWarnsIfAnInstanceThatCouldServeIsMerelySuspect() {
        assertThat(judgeService("_suspect:a"))
                .containsExactly(
                        verdict(Level.WARNING, "1 service is suspect"),
                        verdict(Level.WARNING, "web is suspect: 0 of 1 instances pass"));
        assertThat(judgeService("_suspect:a", "b")).extracting(Verdict::level).containsOnly(Level.WARNING);
        assertThat(judgeService("_suspect:a b")).extracting(Verdict::level).containsOnly(Level.CRITICAL);
    }
}
