package dev.praetor.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.local.CheckTypes;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.Origin;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.base.time.Timers;
import dev.praetor.build.Seed;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckSchedule;
import dev.praetor.check.CheckUpdate;
import dev.praetor.check.EarlyProbeLimit;
import dev.praetor.check.Handover;
import dev.praetor.check.Probe;
import dev.praetor.check.ProbeReason;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Runs generated programs with early probes, and again with Consul's timing as the oracle. Both runs have the real
 * schedule, local state and deregistration rule, and draw the same time for their first regular probe.
 */
final class CheckTimingsTest {

    private static final long DURATION = 300_000;
    private static final long STEP = 50;
    private static final long SAMPLE_PERIOD = 250;
    private static final long SWEEP_PERIOD = 30_000;

    /** One pause between a suspect's probes, and a slow response. */
    private static final long USUALLY_BACK_WITHIN = 1_250;

    /** The probe may also wait for the limit, or for a regular probe. */
    private static final long BACK_WITHIN = 3_000;

    private static final class Run {
        final ManualClock clock = new ManualClock();
        final ManualTimers timers = new ManualTimers(clock);
        final LocalState state = new LocalState();
        final CheckResultWriter writer = new CheckResultWriter(state, clock, false);
        final long origin = clock.nanoTime();
        final long seed;
        final SimulatedProgram program;
        final LocalCheck check;
        final CheckSchedule schedule;
        Timers.Timeout next = () -> {};
        boolean probed;
        boolean sampled;
        String status;
        int statusChanges;
        int writes;
        int overdueProbes;
        long regularSince = -1;

        /** A session is created whenever the check allows it, and ends when the check turns critical. */
        long sessionLostAt = -1;

        Run(long seed, boolean early) {
            this.seed = seed;
            Random random = new Random(seed);
            program = new SimulatedProgram(random.nextLong(), DURATION);
            int toFail = random.nextInt(3) == 0 ? random.nextInt(4) : 0;
            LocalCheck defined = CheckTypes.local("""
                "TCP": "a:1", "Interval": "%ds", "Timeout": "%dms", "SuccessBeforePassing": %d, "FailuresBeforeCritical": %d,
                "FailuresBeforeWarning": %d, "DeregisterCriticalServiceAfter": "%ds"
                """.formatted(
                            1 + random.nextInt(random.nextBoolean() ? 10 : 60),
                            300 + random.nextInt(10_000),
                            random.nextBoolean() ? random.nextInt(5) : 0,
                            toFail,
                            random.nextInt(toFail + 1),
                            60 + random.nextInt(60)));
            status = random.nextInt(4) == 0 ? HealthCheck.PASSING : HealthCheck.CRITICAL;
            HealthCheck row = HealthCheckBuilder.from(defined.check())
                    .serviceId("web")
                    .status(status)
                    .build();
            check = new LocalCheck(row, defined.type(), "", Origin.API, null);
            state.update(snapshot -> snapshot.with(check));
            state.listen(_ -> onChange());
            Probe probe = check.type().probe();
            EarlyProbeLimit limit = early ? new EarlyProbeLimit(new Random(seed), origin) : null;
            schedule = CheckSchedule.onAgent(probe, status, null, Handover.NONE, limit, random, origin);
            setTimer();
            timers.schedule(Duration.ofMillis(random.nextLong(SAMPLE_PERIOD)), this::sample);
        }

        long now() {
            return (clock.nanoTime() - origin) / 1_000_000;
        }

        void setTimer() {
            next.cancel();
            schedule.dueNanos()
                    .ifPresent(due -> next = timers.schedule(Duration.ofNanos(due - clock.nanoTime()), this::onDue));
        }

        void onDue() {
            boolean wasOverdue = schedule.isOverdue();
            ProbeReason reason = schedule.begin(clock.nanoTime());
            overdueProbes += schedule.isOverdue() && !wasOverdue ? 1 : 0;
            setTimer();
            if (reason != null) {
                regularSince = reason == ProbeReason.REGULAR ? now() : regularSince;
                probe(result -> {
                    regularSince = reason == ProbeReason.REGULAR ? -1 : regularSince;
                    CheckUpdate update = schedule.finish(reason, result, clock.nanoTime());
                    if (update != null) {
                        writer.report(check, update);
                    }
                });
            }
        }

        void probe(Consumer<CheckResult> onResult) {
            SimulatedProgram.Response response =
                    program.request(now(), check.type().probe().timeout().toMillis());
            timers.schedule(Duration.ofMillis(response.at() - now()), () -> {
                onResult.accept(response.success() ? CheckResult.passing("") : CheckResult.critical(""));
                probed = true;
                setTimer();
            });
        }

        /** Like the port watcher, reports a change, and the first sample after a probe. */
        void sample() {
            boolean listens = program.listens(now());
            if ((probed || listens != sampled) && schedule.onListener(listens, clock.nanoTime())) {
                setTimer();
            }
            sampled = listens;
            probed = false;
            timers.schedule(Duration.ofMillis(SAMPLE_PERIOD), this::sample);
        }

        void onChange() {
            String shown = state.snapshot().check("x").check().status();
            writes++;
            statusChanges += shown.equals(status) ? 0 : 1;
            if (shown.equals(HealthCheck.CRITICAL) && !status.equals(HealthCheck.CRITICAL)) {
                sessionLostAt = now();
            }
            status = shown;
        }

        boolean isListed() {
            return state.snapshot().checksOf("web").stream()
                    .noneMatch(each -> each.check().isCritical());
        }

        /** Assumes that the leader acts on every overdue probe at once. */
        boolean getsTraffic() {
            return isListed() && !schedule.isOverdue();
        }

        boolean isDeregistered() {
            return now() % SWEEP_PERIOD == 0
                    && !CriticalServiceReaper.overdue(state.snapshot(), clock.nanoTime(), Duration.ofMinutes(1))
                            .isEmpty();
        }
    }

    /** Calls a rule at each step of each pair of runs. */
    private static void compare(BiConsumer<Run, Run> rule) {
        for (long seed = Seed.VALUE; seed < Seed.VALUE + Seed.rounds(300, 10_000); seed++) {
            long mixed = new Random(seed).nextLong();
            Run praetor = new Run(mixed, true);
            Run consul = new Run(mixed, false);
            try {
                while (praetor.now() < DURATION) {
                    praetor.timers.advance(Duration.ofMillis(STEP));
                    consul.timers.advance(Duration.ofMillis(STEP));
                    rule.accept(praetor, consul);
                }
            } catch (AssertionError failure) {
                throw new AssertionError("seed " + seed + " at " + praetor.now() + " ms", failure);
            }
        }
    }

    @Test
    void losesNoSessionThatConsulsTimingKeeps() {
        compare((praetor, consul) -> {
            if (praetor.sessionLostAt >= praetor.now() - STEP && praetor.sessionLostAt >= 0) {
                assertThat(consul.status.equals(HealthCheck.CRITICAL) || consul.sessionLostAt == praetor.sessionLostAt)
                        .isTrue();
            }
        });
    }

    /** The exception is an instance that has recovered since its last regular probe, and is in discovery. */
    @Test
    void deregistersTheSameInstancesAsConsulsTiming() {
        int[] deregistrations = {0};
        compare((praetor, consul) -> {
            if (praetor.isDeregistered() || consul.isDeregistered()) {
                assertThat(consul.isDeregistered()).isTrue();
                assertThat(praetor.isDeregistered()).isEqualTo(!praetor.isListed());
                assertThat(praetor.state.snapshot().check("x").criticalSinceNanos())
                        .isEqualTo(consul.state.snapshot().check("x").criticalSinceNanos());
                deregistrations[0]++;
            }
        });
        assertThat(deregistrations[0]).isPositive();
    }

    @Test
    void listsAServingInstanceThatConsulsTimingListsWithinAboutASecond() {
        Set<String> missing = new HashSet<>();
        Set<String> late = new HashSet<>();
        compare((praetor, consul) -> {
            long up = praetor.program.upFor(praetor.now());
            if (up > 0 && consul.isListed() && !praetor.getsTraffic()) {
                assertThat(up).isLessThan(BACK_WITHIN);
                (up < USUALLY_BACK_WITHIN ? missing : late).add(praetor.seed + " " + (praetor.now() - up));
            }
        });
        assertThat(late.size()).isLessThan(missing.size() / 50);
    }

    /** Each time that Consul's timing turns critical, one early pass can prove wrong. */
    @Test
    void statusChangesAndWritesStayBounded() {
        compare((praetor, consul) -> {
            if (praetor.now() == DURATION) {
                assertThat(praetor.statusChanges).isLessThanOrEqualTo(2 * consul.statusChanges + 4);
                assertThat((long) praetor.writes)
                        .isLessThanOrEqualTo(2L * consul.writes + 4 + 2 * praetor.program.stops());
                assertThat((long) praetor.overdueProbes).isLessThanOrEqualTo(praetor.program.stalls());
                assertThat(consul.overdueProbes).isZero();
            }
        });
    }

    @Test
    void keepsTrafficFromHungProgramsOnceAProbeHasWaited() {
        int[] misdirected = new int[2];
        compare((praetor, consul) -> {
            boolean hung = consul.program.stalledFor(consul.now()) > 0
                    && praetor.regularSince >= 0
                    && praetor.now() - praetor.regularSince > 1_000 + STEP;
            if (hung && consul.check.type().probe().failuresBeforeCritical() <= 1) {
                misdirected[0] += praetor.getsTraffic() ? 1 : 0;
                misdirected[1] += consul.getsTraffic() ? 1 : 0;
            }
        });
        assertThat(misdirected[0]).isLessThan(misdirected[1] / 2);
    }

    @Test
    void keepsMostTrafficFromCrashedPrograms() {
        int[] misdirected = new int[2];
        compare((praetor, consul) -> {
            boolean crashed = !consul.program.listens(consul.now()) && consul.program.upFor(consul.now()) == 0;
            if (crashed && consul.check.type().probe().failuresBeforeCritical() <= 1) {
                misdirected[0] += praetor.isListed() ? 1 : 0;
                misdirected[1] += consul.isListed() ? 1 : 0;
            }
        });
        assertThat(misdirected[0]).isLessThan(misdirected[1] * 2 / 3);
    }
}
