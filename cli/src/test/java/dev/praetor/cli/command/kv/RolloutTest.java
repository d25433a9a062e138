package dev.praetor.cli.command.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.SeedSource;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceChecks;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.report.InstanceReportBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RolloutTest {

    private static final long OLD = 10;
    private static final long WRITTEN = 20;
    private static final long LATER = 30;
    private static final int WAIT = 60;
    private static final int OBSERVE = 30;

    /** What an instance does at its moment, and what that alone means for the change. */
    private enum Story {
        APPLIES(Result.WORKS),
        NEEDS_RESTART(Result.WORKS),
        LEAVES(Result.WORKS),
        IS_DRAINED_AND_STOPS(Result.WORKS),
        JOINS(Result.WORKS),
        STAYS_CRITICAL(Result.WORKS),
        REJECTS_WHILE_CRITICAL(Result.WORKS),
        IS_FOUND_STOPPED(Result.WORKS),
        IS_FIXED(Result.WORKS),
        KEEPS_REJECTING(Result.STAYS),
        REJECTS_LATER_WRITE(Result.STAYS),
        STAYS_STUCK(Result.STAYS),
        REJECTS(Result.UNDONE),
        HANGS(Result.UNDONE),
        REJECTS_WHILE_DRAINED(Result.UNDONE),
        FAILS_AND_IS_DRAINED(Result.UNDONE),
        FAILS_CHECK(Result.UNDONE);

        final Result result;

        Story(Result result) {
            this.result = result;
        }

        Stream<InstanceReport> at(String id, int second, int moment) {
            if (second < moment) {
                return switch (this) {
                    case JOINS -> Stream.of();
                    case STAYS_CRITICAL, REJECTS_WHILE_CRITICAL -> Stream.of(critical(id, OLD));
                    case IS_FIXED, KEEPS_REJECTING -> Stream.of(rejected(id, OLD));
                    case STAYS_STUCK -> Stream.of(report(id, OLD, "applied", "passing", true));
                    default -> Stream.of(applied(id, OLD));
                };
            }
            boolean soon = second < moment + OBSERVE;
            return switch (this) {
                case APPLIES, IS_FIXED -> Stream.of(applied(id, WRITTEN));
                case NEEDS_RESTART -> Stream.of(report(id, WRITTEN, "restart-needed", "warning", false));
                case REJECTS_WHILE_CRITICAL -> Stream.of(report(id, WRITTEN, "rejected", "critical", false));
                case IS_FOUND_STOPPED -> Stream.of(stopped(id, WRITTEN, soon ? "passing" : "critical"));
                case LEAVES -> Stream.of();
                case IS_DRAINED_AND_STOPS ->
                    Stream.of(TrialTest.drained(second == moment ? applied(id, OLD) : critical(id, OLD), false));
                case REJECTS_WHILE_DRAINED -> Stream.of(TrialTest.drained(rejected(id, WRITTEN), false));
                case FAILS_AND_IS_DRAINED -> Stream.of(TrialTest.drained(critical(id, WRITTEN), true));
                case JOINS -> Stream.of(soon ? critical(id, WRITTEN) : applied(id, WRITTEN));
                case STAYS_CRITICAL, STAYS_STUCK, HANGS -> at(id, -1, moment);
                case KEEPS_REJECTING, REJECTS -> Stream.of(rejected(id, WRITTEN));
                case REJECTS_LATER_WRITE -> Stream.of(soon ? applied(id, WRITTEN) : rejected(id, LATER));
                case FAILS_CHECK -> Stream.of(soon ? applied(id, WRITTEN) : critical(id, WRITTEN));
            };
        }
    }

    private enum Result {
        UNDECIDED,
        WORKS,
        STAYS,
        UNDONE
    }

    private record Actor(String id, Story story, int moment) {}

    private static InstanceReport report(String id, long index, String status, String health, boolean pending) {
        return new InstanceReport("node", id, "shop", "shop/", index, status, "", health, pending, index);
    }

    private static InstanceReport applied(String id, long index) {
        return report(id, index, "applied", "passing", false);
    }

    private static InstanceReport rejected(String id, long index) {
        return report(id, index, "rejected", "passing", false);
    }

    private static InstanceReport critical(String id, long index) {
        return report(id, index, "applied", "critical", false);
    }

    private static InstanceReport stopped(String id, long index, String health) {
        return new InstanceReport(
                "node", id, "shop", "shop/", index, "restart-needed", ConfigReport.NOT_RUNNING, health, false, index);
    }

    private static InstanceReport unchecked(InstanceReport report) {
        return InstanceReportBuilder.from(report)
                .checks(InstanceChecks.of(List.of(), null))
                .build();
    }

    private static Rollout start(int minInstances, InstanceReport... before) {
        return new Rollout(
                List.of(before),
                report -> !report.serviceId().equals("unselected"),
                report -> report.covers(WRITTEN),
                InstanceReport::isOnCandidate,
                new RolloutLimits(Duration.ofSeconds(WAIT), Duration.ofSeconds(OBSERVE), minInstances, true));
    }

    private static Result step(Rollout rollout, int second, InstanceReport... reports) {
        rollout.update(List.of(reports), Duration.ofSeconds(second));
        if (rollout.phase() == Rollout.Phase.CONFIRMING) {
            rollout.update(List.of(reports), Duration.ofSeconds(second));
        }
        Rollout.Failure failure = rollout.failure();
        if (failure == null) {
            return rollout.isDecided() ? Result.WORKS : Result.UNDECIDED;
        }
        return failure.isNew() ? Result.UNDONE : Result.STAYS;
    }

    private static InstanceReport[] reports(List<Actor> actors, int second) {
        return actors.stream()
                .flatMap(actor -> actor.story().at(actor.id(), second, actor.moment()))
                .toArray(InstanceReport[]::new);
    }

    @ParameterizedTest
    @SeedSource(count = 3)
    void theWorstInstanceDecidesInAnyOrder(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 500; round++) {
            List<Actor> actors = new ArrayList<>(List.of(new Actor("steady", Story.APPLIES, random.nextInt(WAIT))));
            for (int more = random.nextInt(5); more > 0; more--) {
                actors.add(new Actor(
                        "i" + more, Story.values()[random.nextInt(Story.values().length)], random.nextInt(WAIT)));
            }
            Result expected = actors.stream()
                    .map(actor -> actor.story().result)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            int lastReport = actors.stream()
                    .filter(actor -> actor.story() != Story.JOINS
                            && actor.story() != Story.STAYS_CRITICAL
                            && actor.story() != Story.REJECTS_WHILE_CRITICAL)
                    .mapToInt(Actor::moment)
                    .max()
                    .orElseThrow();
            actors.add(new Actor("unselected", Story.REJECTS, 0));
            Collections.shuffle(actors, random);

            Rollout rollout = start(1, reports(actors, -1));
            int second = -1;
            Result result = Result.UNDECIDED;
            while (result == Result.UNDECIDED && second < WAIT + OBSERVE) {
                assertThat(rollout.deadline().toSeconds()).isGreaterThan(second);
                second++;
                result = step(rollout, second, reports(actors, second));
            }

            assertThat(result).as("%s", actors).isEqualTo(expected);
            if (result == Result.WORKS) {
                assertThat(second).as("%s", actors).isEqualTo(lastReport + OBSERVE);
            }
        }
    }

    @Test
    void losingEveryInstanceFailsEvenAfterTheyApplied() {
        Rollout rollout = start(0, applied("a", OLD));
        assertThat(step(rollout, 1, applied("a", WRITTEN))).isEqualTo(Result.UNDECIDED);
        assertThat(step(rollout, 40)).isEqualTo(Result.UNDECIDED);
        assertThat(step(rollout, WAIT, critical("b", WRITTEN))).isEqualTo(Result.UNDONE);
    }

    @Test
    void theOnlyInstanceJudgesAChangeEvenIfItIsDown() {
        InstanceReport drained = TrialTest.drained(critical("a", OLD), false);
        Rollout rollout = start(0, drained);
        assertThat(step(rollout, 1, drained)).isEqualTo(Result.UNDECIDED);
        InstanceReport rejecting = TrialTest.drained(report("a", WRITTEN, "rejected", "critical", false), false);
        step(rollout, 2, rejecting);
        assertThat(step(rollout, 2 + OBSERVE, rejecting)).isEqualTo(Result.UNDONE);
    }

    @Test
    void observesTheReplacementOfTheOnlyInstance() {
        Rollout rollout = start(1, applied("a", OLD));
        step(rollout, 1, applied("a", WRITTEN));
        step(rollout, 2);
        assertThat(step(rollout, 50, applied("b", WRITTEN))).isEqualTo(Result.UNDECIDED);
        assertThat(step(rollout, 80, applied("b", WRITTEN))).isEqualTo(Result.WORKS);
    }

    @Test
    void oneInstanceMayShutDownButTwoFailAtOnce() {
        Rollout drains = start(0, applied("a", OLD), applied("b", OLD));
        assertThat(step(drains, 1, critical("a", OLD), applied("b", WRITTEN))).isEqualTo(Result.UNDECIDED);
        assertThat(step(drains, 31, applied("b", WRITTEN))).isEqualTo(Result.WORKS);
        assertThat(drains.verdicts()).extracting(Verdict::status).containsExactly("left", "applied");

        Rollout breaks = start(0, applied("a", OLD), applied("b", OLD), applied("c", OLD));
        assertThat(step(breaks, 1, critical("a", OLD), critical("b", OLD), applied("c", OLD)))
                .isEqualTo(Result.UNDONE);
    }

    @Test
    void anAttemptToFixAnOutageIsNotUndone() {
        assertThat(step(start(1, critical("a", OLD)), WAIT, critical("a", WRITTEN)))
                .isEqualTo(Result.STAYS);

        Rollout fixed = start(1, critical("a", OLD));
        step(fixed, 5, applied("a", WRITTEN));
        assertThat(step(fixed, 35, applied("a", WRITTEN))).isEqualTo(Result.WORKS);
    }

    @Test
    void aNewInstanceIsComparedWithItsService() {
        assertThat(step(start(0, applied("a", OLD)), 1, rejected("b", WRITTEN))).isEqualTo(Result.UNDONE);

        Rollout known = start(0, rejected("a", OLD));
        step(known, 1, rejected("b", WRITTEN));
        assertThat(step(known, 31, rejected("b", WRITTEN))).isEqualTo(Result.STAYS);
    }

    @Test
    void hiddenRejectionsAreNewIfThereAreMoreOfThem() {
        Rollout rollout =
                start(0, rejected("a", OLD).redacted(), applied("b", OLD).redacted());
        InstanceReport rejection = rejected("a", WRITTEN).redacted();
        assertThat(step(rollout, 1, rejection, applied("b", OLD).redacted())).isEqualTo(Result.UNDECIDED);
        assertThat(step(rollout, 50, rejection, rejection)).isEqualTo(Result.UNDONE);
    }

    @Test
    void observesAgainAfterAnOutage() {
        for (boolean healthy : List.of(true, false)) {
            Rollout rollout = start(0, applied("a", OLD));
            step(rollout, 1, applied("a", WRITTEN));
            rollout.unreadable("no leader", Duration.ofSeconds(20));
            assertThat(rollout.isUnreadable()).isTrue();
            assertThat(step(rollout, 40, applied("a", WRITTEN))).isEqualTo(Result.UNDECIDED);
            assertThat(step(rollout, 69, applied("a", WRITTEN))).isEqualTo(Result.UNDECIDED);
            assertThat(step(rollout, 70, healthy ? applied("a", WRITTEN) : critical("a", WRITTEN)))
                    .isEqualTo(healthy ? Result.WORKS : Result.UNDONE);
        }
    }

    @Test
    void observesAgainAfterALateReadingWhileTimeRemains() {
        Rollout rollout = start(0, applied("a", OLD));
        step(rollout, 1, applied("a", WRITTEN));
        assertThat(step(rollout, 35, applied("a", WRITTEN))).isEqualTo(Result.UNDECIDED);
        assertThat(step(rollout, 70, applied("a", WRITTEN))).isEqualTo(Result.UNDECIDED);
        assertThat(step(rollout, 105, applied("a", WRITTEN))).isEqualTo(Result.UNDECIDED);
        assertThat(step(rollout, 107, applied("a", WRITTEN))).isEqualTo(Result.WORKS);
    }

    @Test
    void anObservationWithoutReadingsProvesNothing() {
        Rollout rollout = start(0, applied("a", OLD));
        step(rollout, 1, applied("a", WRITTEN));
        rollout.unreadable("no leader", Duration.ofSeconds(WAIT));
        assertThat(rollout.isDecided()).isFalse();
        rollout.unreadable("no leader", Duration.ofSeconds(WAIT + OBSERVE));
        assertThat(rollout.failure()).isEqualTo(new Rollout.Failure("the reports could not be read: no leader", true));
    }

    @Test
    void theReadingThatEndsTheObservationMayBeStale() {
        for (int arrival : List.of(31, 32, 200)) {
            Rollout rollout = start(0, applied("a", OLD));
            step(rollout, 1, applied("a", WRITTEN));
            rollout.update(List.of(applied("a", WRITTEN)), Duration.ofSeconds(arrival));
            assertThat(rollout.isDecided()).isFalse();
            assertThat(step(rollout, arrival, critical("a", WRITTEN))).isEqualTo(Result.UNDONE);
        }
    }

    @Test
    void aCanaryOfAnotherJobIsAwaitedButNotBlamed() {
        InstanceReport borrowed = InstanceReportBuilder.from(report("a", LATER, "rejected", "critical", false))
                .candidate("other")
                .build();
        for (boolean returns : List.of(true, false)) {
            Rollout rollout = start(0, applied("a", OLD), applied("b", OLD));
            assertThat(step(rollout, 1, borrowed, applied("b", WRITTEN))).isEqualTo(Result.UNDECIDED);
            assertThat(step(rollout, 31, borrowed, applied("b", WRITTEN))).isEqualTo(Result.UNDECIDED);
            assertThat(step(rollout, WAIT, returns ? applied("a", LATER) : borrowed, applied("b", WRITTEN)))
                    .isEqualTo(returns ? Result.WORKS : Result.STAYS);
        }
    }

    @Test
    void aFixStaysIfAllProgramsAreStopped() {
        for (InstanceReport before : List.of(unchecked(applied("a", OLD)), stopped("a", OLD, "passing"))) {
            Rollout rollout = start(0, before);
            step(rollout, 1, stopped("a", WRITTEN, before.health()));
            assertThat(step(rollout, 31, stopped("a", WRITTEN, "critical"))).isEqualTo(Result.WORKS);
        }
        assertThat(step(start(0, critical("a", OLD)), 1, stopped("a", WRITTEN, "critical")))
                .isEqualTo(Result.WORKS);

        Rollout rejected = start(0, critical("a", OLD));
        InstanceReport rejection = report("a", WRITTEN, "rejected", "critical", false);
        step(rejected, 1, rejection);
        assertThat(step(rejected, 31, rejection)).isEqualTo(Result.UNDONE);

        Rollout unchanged = start(0, report("a", OLD, "rejected", "critical", false));
        step(unchanged, 1, rejection);
        assertThat(step(unchanged, 31, rejection)).isEqualTo(Result.STAYS);
    }

    @Test
    void aProgramThatStopsAfterItLoadedTheChangeIsNotExcused() {
        Rollout rollout = start(0, applied("a", OLD));
        step(rollout, 1, applied("a", WRITTEN));
        assertThat(step(rollout, 2, stopped("a", WRITTEN, "critical"))).isEqualTo(Result.UNDONE);
    }

    @Test
    void warningsFailAChangeThatLeavesNoInstancePassing() {
        for (String before : List.of("passing", "warning")) {
            Rollout rollout = start(0, report("a", OLD, "applied", before, false));
            InstanceReport warns = report("a", WRITTEN, "applied", "warning", false);
            step(rollout, 1, warns);
            assertThat(step(rollout, 31, warns)).isEqualTo(before.equals("passing") ? Result.UNDONE : Result.WORKS);
        }
    }

    @Test
    void instancesMayRestartSlowlyAfterATrial() {
        InstanceReport[] before = {applied("a", OLD), applied("b", OLD)};
        InstanceReport[] restarting = {
            TrialTest.checked(critical("a", WRITTEN), 10), TrialTest.checked(critical("b", WRITTEN), 10)
        };
        Rollout recovers = start(2, before);
        assertThat(step(recovers, 1, restarting)).isEqualTo(Result.UNDECIDED);
        assertThat(recovers.deadline()).hasSeconds(13);
        step(recovers, 12, applied("a", WRITTEN), applied("b", WRITTEN));
        assertThat(step(recovers, 42, applied("a", WRITTEN), applied("b", WRITTEN)))
                .isEqualTo(Result.WORKS);

        Rollout breaks = start(2, before);
        step(breaks, 1, restarting);
        assertThat(step(breaks, 13, restarting)).isEqualTo(Result.UNDONE);

        Rollout crashes = start(2, before);
        InstanceReport[] silent = {TrialTest.checked(critical("a", OLD), 10), TrialTest.checked(critical("b", OLD), 10)
        };
        assertThat(step(crashes, 1, silent)).isEqualTo(Result.UNDECIDED);
        assertThat(step(crashes, 31, silent)).isEqualTo(Result.UNDONE);

        Rollout late = start(2, before);
        step(late, WAIT - 1, restarting);
        late.unreadable("no leader", Duration.ofSeconds(WAIT + 1));
        assertThat(late.isDecided()).isFalse();
    }

    @Test
    void aSuspectInstanceIsNotYetHealthyButHasNotFailed() {
        InstanceReport healthy = TrialTest.checked(applied("a", WRITTEN), 10);
        InstanceReport failing = TrialTest.checked(critical("a", WRITTEN), 10);
        InstanceReport suspect =
                InstanceReportBuilder.from(failing).criticalCheck("_suspect:up").build();

        Rollout recovers = start(1, applied("a", OLD));
        step(recovers, 1, healthy);
        assertThat(step(recovers, 30, suspect)).isEqualTo(Result.UNDECIDED);
        assertThat(step(recovers, 32, suspect)).isEqualTo(Result.UNDECIDED);
        assertThat(step(recovers, 33, healthy)).isEqualTo(Result.UNDECIDED);
        assertThat(step(recovers, 63, healthy)).isEqualTo(Result.WORKS);

        Rollout fails = start(1, applied("a", OLD));
        step(fails, 1, healthy);
        step(fails, 30, suspect);
        step(fails, 32, failing);
        assertThat(step(fails, 63, failing)).isEqualTo(Result.UNDONE);
    }

    /** Each character is a second, in which both instances are up (+) or down (-). The last one lasts. */
    @ParameterizedTest
    @CsvSource(textBlock = """
        failure before the report, 2, +--+,      false, 33 WORKS
        failure after the report,  1, +++--+,    false, 35 WORKS
        failure after the report,  1, +++--+,    true,  35 WORKS
        slow restart,              1, +-------+, false, 6 UNDONE
        slow restart,              1, +-------+, true,  38 WORKS
        stays down,                1, ++-,       false, 7 UNDONE
        stays down,                1, ++-,       true,  13 UNDONE
        never reports,            99, +-,        false, 6 UNDONE
        crash loop,                1, +-+-+,     false, 3 UNDONE
        crash loop,                1, +-+-+,     true,  3 UNDONE
        later crash,               1, ++++-+,    false, 4 UNDONE
        """)
    void forgivesOneBriefRestart(String story, int reported, String health, boolean hasCanaries, String expected) {
        Rollout rollout = new Rollout(
                List.of(applied("a", OLD), applied("b", OLD)),
                _ -> true,
                report -> report.covers(WRITTEN),
                _ -> false,
                new RolloutLimits(Duration.ofSeconds(WAIT), null, 0, hasCanaries));
        int second = -1;
        Result result = Result.UNDECIDED;
        while (result == Result.UNDECIDED && second < WAIT) {
            assertThat(rollout.deadline().toSeconds()).isGreaterThan(second);
            second++;
            long index = second < reported ? OLD : WRITTEN;
            boolean up = health.charAt(Math.min(second, health.length() - 1)) == '+';
            result = step(
                    rollout,
                    second,
                    Stream.of("a", "b")
                            .map(id -> TrialTest.checked(up ? applied(id, index) : critical(id, index), 10))
                            .toArray(InstanceReport[]::new));
        }
        assertThat(second + " " + result).as(story).isEqualTo(expected);
    }

    /**
     * Each word is an instance that applies the change at once, and each character is ten seconds. The last one lasts.
     *
     * <pre>
     * +  passing      d  drained                                   .  no report
     * -  critical     D  drained and critical                      r  critical, as a new registration
     *                 F  drained, and known to have failed before
     * </pre>
     */
    @ParameterizedTest
    @CsvSource(textBlock = """
        one is drained,                       +d +,       0, 30 WORKS drained applied
        two are drained and stop,             +dD +D +,   0, 30 WORKS drained drained applied
        the others fail,                      +d +- +-,   0, 10 UNDONE drained critical critical
        the last one fails,                   +d +-,      0, 10 UNDONE drained critical
        drained because it fails,             +-D +,      0, 30 UNDONE critical applied
        the same between two readings,        +F +,       0, 30 UNDONE critical applied
        the same while it may be restarting,  -D +,       0, 42 UNDONE critical applied
        returns and recovers,                 +D-+ +,     0, 60 WORKS applied applied
        returns and stays critical,           +D- +,      0, 80 UNDONE critical applied
        the only one is drained,              +d,         0, 30 STAYS drained
        the only one is drained and fails,    +dD,        0, 60 UNDONE drained
        one is drained and the other leaves,  +d +.,      0, 30 STAYS drained applied
        too few remain,                       +D +,       2, 30 STAYS drained applied
        a restore hides no failure,           +.- +.- +., 0, 50 UNDONE critical critical applied
        a replacement is still starting,      +.r +,      0, 30 WORKS applied
        """)
    void blamesOnlyTheFailuresThatNoOperatorExplains(String story, String health, int minInstances, String expected) {
        List<String> instances = List.of(health.split(" "));
        Rollout rollout = start(
                minInstances,
                IntStream.range(0, instances.size())
                        .mapToObj(number -> inState(applied("i" + number, OLD), '+'))
                        .toArray(InstanceReport[]::new));
        int second = -1;
        Result result = Result.UNDECIDED;
        while (result == Result.UNDECIDED && second < WAIT + OBSERVE) {
            second++;
            List<InstanceReport> reports = new ArrayList<>();
            for (int number = 0; number < instances.size(); number++) {
                String states = instances.get(number);
                char state = states.charAt(Math.min(second / 10, states.length() - 1));
                if (state != '.') {
                    reports.add(inState(applied("i" + number, WRITTEN), state));
                }
            }
            result = step(rollout, second, reports.toArray(InstanceReport[]::new));
        }
        String verdicts = rollout.verdicts().stream().map(Verdict::status).collect(Collectors.joining(" "));
        assertThat(second + " " + result + " " + verdicts).as(story).isEqualTo(expected);
    }

    private static InstanceReport inState(InstanceReport report, char state) {
        InstanceReport own = TrialTest.checked(
                InstanceReportBuilder.from(report)
                        .health("+d".indexOf(state) >= 0 ? "passing" : "critical")
                        .registrationIndex(state == 'r' ? LATER : 1)
                        .build(),
                10);
        return switch (state) {
            case 'd', 'D', 'F' -> TrialTest.drained(own, state == 'F');

            default -> own;
        };
    }

    @Test
    void aChangeThatStopsEveryPassingProgramIsUndone() {
        assertThat(step(start(0, applied("a", OLD)), WAIT, stopped("a", WRITTEN, "critical")))
                .isEqualTo(Result.UNDONE);
    }

    @Test
    void aCriticalHiddenInstanceDoesNotExcuseAnother() {
        InstanceReport down = critical("a", OLD).redacted();
        Rollout rollout = start(0, down, applied("b", OLD).redacted());
        assertThat(step(
                        rollout,
                        1,
                        down,
                        report("b", WRITTEN, "rejected", "critical", false).redacted()))
                .isEqualTo(Result.UNDONE);
    }

    @Test
    void aWarningOfTheNodeUndoesNothing() {
        Rollout rollout = start(0, applied("a", OLD));
        InstanceReport warns = unchecked(report("a", WRITTEN, "applied", "warning", false));
        step(rollout, 1, warns);
        assertThat(step(rollout, 31, warns)).isEqualTo(Result.WORKS);
    }
}
