package dev.praetor.model.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.doctor.Situation.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DiagnosisTest {

    private static List<Finding> report(Set<Fact> facts, Observation... observed) {
        List<Observation> all = List.of(observed);
        return Diagnosis.of(new Advice(Situation.of(facts, all, List.of())).findings(all));
    }

    private static Observation seen(Problem problem) {
        return problem.observed(problem.name(), "s2");
    }

    private static List<Set<Fact>> allCombinationsOfFacts() {
        List<Fact> facts = List.of(Fact.values());
        return IntStream.range(0, 1 << facts.size())
                .mapToObj(bits -> facts.stream()
                        .filter(fact -> (bits >> facts.indexOf(fact) & 1) == 1)
                        .collect(Collectors.toSet()))
                .toList();
    }

    @Test
    void aCauseComesFirstAndIsAtLeastAsSevere() {
        for (Problem problem : Problem.values()) {
            assertThat(Finding.IDS).contains(seen(problem).id());
            Stream.of(Problem.values()).filter(problem::followsFrom).forEach(cause -> {
                assertThat(cause).isLessThan(problem);
                assertThat(Finding.severity(cause.level())).isGreaterThanOrEqualTo(Finding.severity(problem.level()));
            });
        }
    }

    @Test
    void aSurvivorHearsOfTheLostQuorumFirstAndOfNoConsequence() {
        List<Finding> report = report(
                Set.of(Fact.SERVER, Fact.ENROLLED),
                Observation.ok("clock", "fine"),
                seen(Problem.DNS_WITHOUT_TOKEN),
                seen(Problem.GOSSIP_ISOLATED),
                Observation.ok("membership", "fine"),
                seen(Problem.VOTERS_DOWN),
                seen(Problem.BACKUP_OVERDUE),
                seen(Problem.QUORUM_LOST));

        assertThat(report).extracting(Finding::id).containsExactly("leader", "dns", "clock");
        assertThat(report.get(0).fix())
                .contains("would split the cluster")
                .endsWith("gone for good, run: praetor operator raft recover");
        assertThat(report.get(1).fix()).doesNotContain("praetor");
    }

    @Test
    void aCheckReportsEachOfItsProblemsOnce() {
        List<Finding> report = report(
                Set.of(),
                seen(Problem.SERVER_NOT_REVOKED),
                seen(Problem.CERTIFICATE_EXPIRED),
                Problem.CERTIFICATE_EXPIRED.observed("again", "cert_file"));

        assertThat(report).singleElement().satisfies(finding -> {
            assertThat(finding.level()).isEqualTo("fail");
            assertThat(finding.message()).isEqualTo("CERTIFICATE_EXPIRED. SERVER_NOT_REVOKED");
            assertThat(finding.problems()).containsExactly("certificate-expired", "server-not-revoked");
        });
    }

    @Test
    void keepsTheFindingsOfOtherReleases() {
        Finding earlier = Finding.fail("leader", "no leader", "wait");
        Finding later = new Finding("quota", "warn", "high", "lower it", List.of("quota-high"));
        Finding passing = Finding.ok("disk", "the servers' disks");

        assertThat(Diagnosis.of(List.of(passing, later, earlier, Finding.ok("disk", "the agent's disk"))))
                .containsExactly(earlier, later, passing);
    }

    @Test
    void aLaterReleasesProblemIsNotHiddenBehindAnAdvisoryOne() {
        String advisory = Problem.TOO_FEW_SERVERS.code();
        Finding known = new Finding("quorum", "warn", "two voters", "add one", List.of(advisory));
        Finding later = new Finding("quorum", "warn", "a zone is down", "restore it", List.of("zone-down"));

        Finding combined = Diagnosis.of(List.of(later, known)).getFirst();

        assertThat(known.isFault()).isFalse();
        assertThat(combined.isFault()).isTrue();
        assertThat(combined.message()).isEqualTo("two voters. a zone is down");
        assertThat(combined.problems()).containsExactly(advisory, "zone-down");
    }

    @Test
    void noSituationGetsAdviceThatFailsOrErasesData() {
        List<String> wrong = new ArrayList<>();
        for (Set<Fact> facts : allCombinationsOfFacts()) {
            for (Problem problem : Problem.values()) {
                String fix = new Advice(new Situation(facts, Set.of(problem)))
                        .finding(seen(problem))
                        .fix();
                String leaderless = new Advice(new Situation(facts, Set.of(Problem.NO_LEADER)))
                        .finding(seen(problem))
                        .fix();
                if (fix.matches("(?i).*(empty|erase|praetor join( |$)).*")
                        || (facts.contains(Fact.SERVER) && fix.contains("#rejoin-a-client-agent"))
                        || (!facts.contains(Fact.ENROLLED) && fix.matches(".*(join-token|setup dns).*"))
                        || leaderless.matches(
                                ".*(join-token|setup dns|ca rotate|set-config|acl bootstrap|migrate run).*")) {
                    wrong.add(problem + " " + facts);
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void quotesNamesInCommands() {
        assertThat(report(Set.of(), Problem.PROXY_DISCONNECTED.observed("", "it's; rm"))
                        .getFirst()
                        .fix())
                .endsWith("-proxy-id 'it'\\''s; rm'");
    }
}
