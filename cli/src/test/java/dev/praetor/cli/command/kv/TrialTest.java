package dev.praetor.cli.command.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.cli.client.ClientException;
import dev.praetor.model.candidate.CancelReason;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceChecks;
import dev.praetor.model.report.InstanceDrain;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.report.InstanceReportBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TrialTest {

    private final AtomicBoolean ended = new AtomicBoolean();
    private RolloutLimits limits = new RolloutLimits(Duration.ofSeconds(20), Duration.ofSeconds(30), 3, true);

    /** The service's name is the first letter of the ID. */
    private static InstanceReport report(String id, String candidate, String status, String health, long modified) {
        return new InstanceReport(
                "node",
                id,
                id.substring(0, 1),
                "p/",
                10 + modified,
                status,
                "",
                health,
                false,
                modified,
                candidate,
                0,
                0,
                "",
                null,
                null,
                0);
    }

    /** Gives an instance one check, which has the report's health. */
    static InstanceReport checked(InstanceReport report, int delaySeconds) {
        List<String> warning = report.health().equals("warning") ? List.of("up") : List.of();
        return InstanceReportBuilder.from(report)
                .checks(new InstanceChecks(1, Duration.ofSeconds(delaySeconds), false, warning))
                .criticalCheck(report.health().equals("critical") ? "up" : "")
                .build();
    }

    /** Drains an instance, whose health so far is that of its own check. */
    static InstanceReport drained(InstanceReport report, boolean afterFailure) {
        String id = "_service_maintenance:" + report.serviceId();
        return InstanceReportBuilder.from(report)
                .health("critical")
                .criticalCheck(report.health().equals("critical") ? "up" : id)
                .drain(new InstanceDrain(id, 15, "new disk", afterFailure))
                .build();
    }

    private static InstanceReport stopped(InstanceReport report) {
        return InstanceReportBuilder.from(report)
                .status("restart-needed")
                .reason(ConfigReport.NOT_RUNNING)
                .build();
    }

    private static InstanceReport stored(String id) {
        return report(id, "none", "applied", "passing", 0);
    }

    private static InstanceReport trying(String id, long modified) {
        return report(id, "ours", "applied", "passing", modified);
    }

    private static CanaryChoice choose(String count, InstanceReport... reports) throws ClientException {
        return CanaryChoice.of(Follower.group(List.of(reports), _ -> true).values(), CanaryCount.parse(count));
    }

    /** Plays canary a1 beside a good canary and a broken bystander. Returns the second and the result of the decision. */
    private String play(IntFunction<InstanceReport> canary) throws ClientException {
        Trial trial =
                new Trial("ours", choose("2", stored("a1"), stored("a2"), stored("a3")), _ -> true, limits, ended::get);
        for (int second = 0; second < 100; second++) {
            trial.update(
                    List.of(
                            canary.apply(second),
                            trying("a2", second),
                            report("a3", "none", "rejected", "critical", second)),
                    Duration.ofSeconds(second));
            if (trial.isDecided()) {
                return second + " " + trial.verdicts().getFirst().status()
                        + (trial.failure() == null ? " passes" : " fails");
            }
        }
        return "undecided";
    }

    @Test
    void passesWithTheFirstReportAfterTheObservation() throws ClientException {
        assertThat(play(second -> trying("a1", second / 5))).isEqualTo("35 applied passes");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 29, 30})
    void anOldReportIsNoEvidence(int last) throws ClientException {
        assertThat(play(second -> trying("a1", Math.min(second, last)))).isEqualTo((last + 16) + " silent fails");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "none", "theirs"})
    void aHighIndexIsNoEvidence(String candidate) throws ClientException {
        assertThat(play(second -> report("a1", candidate, "applied", "passing", 1000L + second)))
                .isEqualTo("20 silent fails");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        a1, ours, rejected,       passing,  rejected
        a1, ours, restart-needed, passing,  restart-needed
        a1, ours, applied,        critical, critical
        a1, ours, applied,        warning,  critical
        a1, none, applied,        passing,  left
        a4, ours, applied,        passing,  left
        """)
    void failsAtOnceInAnyPhase(String id, String candidate, String status, String health, String verdict)
            throws ClientException {
        for (int moment : List.of(1, 30, 31)) {
            assertThat(play(second ->
                            second < moment ? trying("a1", second) : report(id, candidate, status, health, second)))
                    .isEqualTo(moment + " " + verdict + " fails");
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        applied,  ,                   passing,  after no failure, drained,  DRAINED
        applied,  ,                   critical, after no failure, drained,  DRAINED
        applied,  ,                   critical, after a failure,  critical, UNHEALTHY
        rejected, no such host,       passing,  after no failure, rejected, REJECTED
        rejected, the mirror stopped, passing,  ,                 left,     UNCONFIRMED
        """)
    void aDeliberateActionInterruptsATrialButHidesNoFailure(
            String status, String reason, String health, String drain, String verdict, CancelReason recorded)
            throws ClientException {
        Trial trial = new Trial("ours", choose("1", stored("a1")), _ -> true, limits, ended::get);
        trial.update(List.of(trying("a1", 1)), Duration.ofSeconds(1));
        InstanceReport report = InstanceReportBuilder.from(report("a1", "ours", status, health, 2))
                .reason(reason == null ? "" : reason)
                .build();
        trial.update(
                List.of(drain == null ? report : drained(report, drain.equals("after a failure"))),
                Duration.ofSeconds(10));

        assertThat(trial.failure()).isNotNull();
        assertThat(trial.verdicts()).extracting(Verdict::status).containsExactly(verdict);
        assertThat(trial.cancelReason()).isEqualTo(recorded);
    }

    @Test
    void failsWhenTheCandidateHasEnded() throws ClientException {
        ended.set(true);
        assertThat(play(second -> trying("a1", second))).isEqualTo("0 applied fails");
    }

    @ParameterizedTest
    @CsvSource({"1, a4 b1", "1%, a4 b1", "26%, a4 a5 b1", "100%, a4 a5 a3 b1", "9, a4 a5 a3 b1"})
    void choosesTheBestInstancesOfEachService(String count, String expected) throws ClientException {
        CanaryChoice choice = choose(
                count,
                report("a1", "", "applied", "passing", 0),
                report("a2", "none", "applied", "critical", 0),
                report("a3", "none", "rejected", "passing", 0),
                stored("a4"),
                stored("a5"),
                stored("b1"));

        assertThat(choice.canaries()).map(canary -> canary.id().serviceId()).containsExactly(expected.split(" "));
        assertThat(choice.warnings())
                .hasSize(expected.contains("a3") ? 2 : 1)
                .last()
                .asString()
                .contains("all healthy instances of service \"b\"");
    }

    @Test
    void everyServiceNeedsACanary() {
        assertThatThrownBy(() -> choose("1")).hasMessageContaining("no instance follows");
        assertThatThrownBy(() -> choose("1", stored("a1"), stored("b1").redacted()))
                .hasMessageContaining("ACLs hide");
        assertThatThrownBy(() -> choose("1", stored("a1"), report("b1", "", "applied", "passing", 0)))
                .hasMessageContaining("\"b\" has no instance that");
        assertThatThrownBy(() -> choose("1", stored("a1"), report("b1", "none", "applied", "critical", 0)))
                .hasMessageContaining("\"b\" has no healthy instance");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "0%", "-1", "101%", "0.5%", "one", "99999999999"})
    void namesAnInvalidCount(String count) {
        assertThatThrownBy(() -> CanaryCount.parse(count)).hasMessageContaining("invalid -canary \"" + count + "\"");
    }

    @Test
    void aDelayedReadingDoesNotMakeACanarySilent() throws ClientException {
        Trial trial = new Trial(
                "ours",
                choose("1", stored("a1")),
                _ -> true,
                new RolloutLimits(Duration.ofMinutes(1), Duration.ofSeconds(30), 0, true),
                ended::get);
        trial.update(List.of(trying("a1", 1)), Duration.ofSeconds(1));
        trial.update(List.of(trying("a1", 1)), Duration.ofSeconds(20));
        trial.update(List.of(trying("a1", 7)), Duration.ofSeconds(21));
        assertThat(trial.isDecided()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"5, 31", "90, 93", "86400, 61"})
    void observesUntilTheChecksHadTimeToFail(int delay, int end) throws ClientException {
        limits = new RolloutLimits(Duration.ofMinutes(1), null, 0, true);
        assertThat(play(second -> checked(trying("a1", second), delay))).isEqualTo(end + " applied passes");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        5,  2, 4,  critical, 36 applied passes
        5,  2, 16, critical, 47 applied passes
        19, 2, 25, warning,  56 applied passes
        5,  5, 99, critical, 17 critical fails
        5,  5, 99, warning,  17 critical fails
        5,  7, 9,  critical, 40 applied passes
        5,  7, 99, critical, 17 critical fails
        5,  8, 9,  critical, 8 critical fails
        99, 2, 99, critical, 20 critical fails
        """)
    void forgivesOnlyAFailureThatBeginsAroundTheReportAndEndsSoon(
            int reported, int from, int until, String health, String result) throws ClientException {
        assertThat(play(second -> checked(
                        report(
                                "a1",
                                second < reported ? "none" : "ours",
                                "applied",
                                second >= from && second < until ? health : "passing",
                                second),
                        10)))
                .isEqualTo(result);
    }

    @Test
    void anExplicitObservationLimitsTheTimeToRecover() throws ClientException {
        assertThat(play(second -> checked(report("a1", "ours", "applied", "critical", second), 90)))
                .isEqualTo("30 critical fails");
    }

    @Test
    void aWarningOfTheNodeDoesNotHideOneOfTheInstance() throws ClientException {
        InstanceReport warns = report("a1", "none", "applied", "warning", 0);
        Follower before = choose("1", warns).canaries().getFirst();
        Follower after = choose("1", checked(warns, 10)).canaries().getFirst();
        assertThat(after.isWorseThan(before)).isTrue();
        assertThat(after.isWorseThan(after)).isFalse();
    }

    @Test
    void aStoppedProgramIsNoCanary() throws ClientException {
        assertThat(play(second -> stopped(trying("a1", second)))).isEqualTo("0 restart-needed fails");
        assertThat(choose("2", stopped(stored("a1")), stored("a2")).canaries())
                .map(canary -> canary.id().serviceId())
                .containsExactly("a2");
        assertThatThrownBy(() -> choose("1", stopped(stored("a1")))).hasMessageContaining("To deliver a fix");
    }

    @Test
    void saysWhatATrialCannotShow() throws ClientException {
        List<String> keys = List.of("p/a");
        RolloutLimits derived = new RolloutLimits(Duration.ofMinutes(1), null, 0, true);
        CanaryChoice slow = choose("1", checked(stored("a1"), 90));
        InstanceReport unchecked = InstanceReportBuilder.from(stored("a1"))
                .checks(InstanceChecks.of(List.of(), null))
                .build();

        assertThat(new RolloutLimits(Duration.ofMinutes(30), null, 0, true)
                        .observation(choose("1", checked(stored("a1"), 3600)).canaries()))
                .hasMinutes(5);
        assertThat(slow.blindSpots(derived, keys)).isEmpty();
        assertThat(slow.blindSpots(limits, keys))
                .singleElement()
                .asString()
                .contains("take 1m30s", "lasts 30s", "Raise -observe to 1m32s");
        assertThat(slow.blindSpots(derived, List.of("p/a", "q/b")))
                .singleElement()
                .asString()
                .endsWith("not tried: q/b");
        assertThat(choose("1", checked(stored("a1"), 600)).blindSpots(derived, keys))
                .singleElement()
                .asString()
                .contains("take 10m0s", "lasts 1m0s", "Raise -wait");
        assertThat(choose("1", unchecked).blindSpots(derived, keys))
                .singleElement()
                .asString()
                .contains("no health check");
        assertThat(choose("1", stored("a1")).blindSpots(derived, keys))
                .singleElement()
                .asString()
                .contains("cannot tell", "over 30s");
    }
}
