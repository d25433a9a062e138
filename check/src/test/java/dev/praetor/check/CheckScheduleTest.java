package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.build.SeedSource;
import dev.praetor.check.CheckSchedule.SharedLimit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs schedules against simulated programs. Times are milliseconds. */
class CheckScheduleTest {

    private static final String TCP = "\"TCP\":\"a:1\",";
    private static final String RARE = TCP + "\"Interval\":\"100000h\"";
    private static final String PASSING = "passing";
    private static final String CRITICAL = "critical";

    /** Makes the clock overflow during each test. */
    private static final long ORIGIN = Long.MAX_VALUE - 5_000_000_000L;

    private record Event(long at, long order, Runnable action) {}

    private record Result(
            long started,
            long ended,
            String result,
            @Nullable String reported) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private final Random random = new Random(Seed.VALUE);
    private final SharedLimit limit = new SharedLimit(random, ORIGIN);
    private long now;
    private long order;

    /** A check and its program, which is down at first. */
    private final class Instance {
        final CheckSchedule schedule;
        final List<Result> results = new ArrayList<>();
        String status = "";
        boolean listening;
        boolean ready;
        boolean forwarded;
        long latency;
        private boolean busy;

        Instance(CheckSchedule schedule) {
            this.schedule = schedule;
            setTimer();
        }

        Instance set(boolean nowListening, boolean nowReady) {
            listening = nowListening;
            ready = nowReady;
            sample();
            return this;
        }

        void sample() {
            if (schedule.onListener(listening && !forwarded, nanos())) {
                setTimer();
            }
        }

        private void setTimer() {
            if (!busy) {
                after(Math.ceilDiv(schedule.dueNanos() - nanos(), 1_000_000), this::onTimer);
            }
        }

        private void onTimer() {
            long due = schedule.dueNanos();
            if (!schedule.begin(nanos())) {
                if (schedule.dueNanos() != due) {
                    setTimer();
                }
                return;
            }
            assertThat(busy).as("probes overlap").isFalse();
            busy = true;
            long started = now;
            String result = listening && ready ? PASSING : CRITICAL;
            after(latency, () -> {
                String reported = schedule.finish(result, nanos());
                results.add(new Result(started, now, result, reported));
                status = reported == null ? status : reported;
                busy = false;
                setTimer();
                after(200, this::sample);
            });
        }

        List<Long> starts() {
            return results.stream().map(Result::started).toList();
        }
    }

    private long nanos() {
        return ORIGIN + now * 1_000_000;
    }

    private void after(long millis, Runnable action) {
        events.add(new Event(now + Math.max(0, millis), order++, action));
    }

    private void advance(long millis) {
        long end = now + millis;
        while (!events.isEmpty() && events.element().at() <= end) {
            Event event = events.remove();
            now = event.at();
            event.action().run();
        }
        now = end;
    }

    private Instance start(String fields) {
        return new Instance(CheckSchedule.onAgent(Definitions.of(fields).probe(), null, limit, random, nanos()));
    }

    private Instance startPassing(String fields) {
        Instance instance = start(fields).set(true, true);
        advance(1000);
        assertThat(instance.status).isEqualTo(PASSING);
        assertThat(instance.results).hasSize(1);
        return instance;
    }

    @Test
    void newCheckRepeatsUntilItPassesAndDiscardsItsFailures() {
        Instance instance = start(RARE);
        advance(1000);
        assertThat(instance.status).isEmpty();

        instance.listening = true;
        instance.ready = true;
        advance(60_000);

        assertThat(instance.starts()).containsExactly(0L, 50L, 150L, 350L, 750L, 1550L);
        assertThat(instance.status).isEqualTo(PASSING);
    }

    @Test
    void repeatsOfANewCheckEndWithItsFirstRegularProbe() {
        Instance instance = start(TCP + "\"Interval\":\"10s\"");
        advance(60_000);

        List<Result> counted = instance.results.stream()
                .dropWhile(result -> result.reported() == null)
                .toList();
        assertThat(counted).hasSizeGreaterThan(5).allMatch(result -> CRITICAL.equals(result.reported()));
        assertThat(counted)
                .extracting(result -> result.started() % 10_000)
                .containsOnly(counted.getFirst().started());
    }

    @Test
    void lossRunsOneProbeAndGainRepeatsUntilTheProgramIsReady() {
        Instance instance = startPassing(RARE);

        instance.set(false, false);
        advance(1000);
        assertThat(instance.status).isEqualTo(CRITICAL);
        instance.set(true, false);
        advance(100);
        instance.set(true, true);
        advance(60_000);

        assertThat(instance.starts()).containsExactly(0L, 1000L, 2000L, 2050L, 2150L);
        assertThat(instance.status).isEqualTo(PASSING);
    }

    @Test
    void noticesAProgramThatPassesAndCrashesBetweenTwoSamples() {
        Instance instance = start(RARE);
        instance.listening = true;
        instance.ready = true;
        advance(10);
        assertThat(instance.status).isEqualTo(PASSING);

        instance.listening = false;
        advance(200);

        assertThat(instance.status).isEqualTo(CRITICAL);
    }

    @Test
    void forwardedPortCostsOneExtraProbeAndStaysPassing() {
        Instance instance = start(RARE);
        instance.forwarded = true;
        instance.set(true, true);
        advance(60_000);

        assertThat(instance.results).extracting(Result::reported).containsExactly(PASSING, PASSING);
    }

    @Test
    void lossDoesNotFailACheckThatToleratesFailures() {
        Instance tolerant = startPassing(RARE + ",\"FailuresBeforeCritical\":2");
        Instance warning = startPassing(RARE + ",\"FailuresBeforeWarning\":1,\"FailuresBeforeCritical\":2");

        for (int round = 0; round < 5; round++) {
            for (boolean up : List.of(true, false)) {
                tolerant.set(up, up);
                warning.set(up, up);
                advance(1000);
                assertThat(tolerant.status).isEqualTo(PASSING);
                assertThat(warning.status).isEqualTo(up ? PASSING : "warning");
            }
        }
    }

    @Test
    void gainDoesNotPassACheckThatNeedsSeveralSuccesses() {
        Instance instance = startPassing(RARE + ",\"SuccessBeforePassing\":2");

        for (int round = 0; round < 5; round++) {
            for (boolean up : List.of(false, true)) {
                instance.set(up, up);
                advance(1000);
                assertThat(instance.status).isEqualTo(CRITICAL);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"Args\":[\"true\"]", "\"Args\":[\"true\"],\"DockerContainerID\":\"db\""})
    void commandsNeverRunEarly(String command) {
        Instance instance = start(command + ",\"Interval\":\"100000h\"").set(true, true);
        advance(1000);
        instance.set(false, false);
        advance(1000);

        assertThat(instance.results).isEmpty();
    }

    @Test
    void longestIntervalDoesNotOverflow() {
        Instance instance = new Instance(CheckSchedule.onServer(
                Definitions.of(TCP + "\"Interval\":\"2562047h\"").probe(), "", null, nanos()));
        advance(60_000);

        assertThat(instance.starts()).containsExactly(0L);
    }

    @Test
    void serverReportsAFirstFailureUnlessTheCheckIsNewAndPassing() {
        Probe probe = Definitions.of(RARE).probe();
        Instance created = new Instance(CheckSchedule.onServer(probe, "", limit, nanos()));
        Instance passing = new Instance(CheckSchedule.onServer(probe, PASSING, limit, nanos()));
        Instance moved = new Instance(CheckSchedule.onServer(probe, PASSING, null, nanos()));
        advance(200);

        assertThat(created.results).extracting(Result::reported).containsExactly(CRITICAL, null, null);
        assertThat(passing.results).extracting(Result::reported).containsExactly(null, null, null);
        assertThat(moved.results).extracting(Result::reported).containsExactly(CRITICAL);
    }

    /** The oracle is a twin without early probes, which probes the same program. */
    @ParameterizedTest
    @SeedSource(count = 200)
    void earlyProbesMoveNoRegularProbeAndCountTowardNoThreshold(long seed) {
        Random choices = new Random(seed);
        int toFail = choices.nextInt(4);
        int toPass = choices.nextInt(4);
        Probe probe = Definitions.of(TCP
                        + "\"Interval\":\"%ds\",\"FailuresBeforeCritical\":%d,\"SuccessBeforePassing\":%d"
                                .formatted(1 + choices.nextInt(10), toFail, toPass))
                .probe();
        Instance early = new Instance(CheckSchedule.onAgent(probe, null, limit, new Random(seed), nanos()));
        Instance twin = new Instance(CheckSchedule.onAgent(probe, null, null, new Random(seed), nanos()));

        int longestStep = choices.nextBoolean() ? 500 : 30_000;
        while (now < 300_000) {
            boolean listening = choices.nextBoolean();
            boolean ready = choices.nextInt(4) > 0;
            List.of(early, twin).forEach(each -> each.set(listening, ready));
            advance(1 + choices.nextInt(longestStep));
            if (toFail > 1 && early.status.equals(CRITICAL)) {
                assertThat(twin.results)
                        .as("a regular probe has failed")
                        .anyMatch(each -> each.result().equals(CRITICAL));
            }
        }

        List<Long> regularTimes = twin.starts();
        List<Long> earlyTimes = new ArrayList<>(early.starts());
        regularTimes.forEach(time -> assertThat(earlyTimes.remove(time)).isTrue());
        assertWithinLimit(earlyTimes, CheckSchedule.CHECK_BURST, CheckSchedule.CHECK_RATE);
        assertThresholdsHold(early.results, twin.results, toFail, toPass);
    }

    private static void assertThresholdsHold(List<Result> all, List<Result> regular, int toFail, int toPass) {
        Result shown = null;
        for (Result each : all) {
            if (each.reported() == null) {
                continue;
            }
            assertThat(each.reported())
                    .as("only a probe's result becomes a status")
                    .isEqualTo(each.result());
            int needed = each.result().equals(CRITICAL) ? toFail : toPass;
            if (shown != null && !shown.result().equals(each.result()) && needed > 1) {
                long since = each.result().equals(PASSING) ? shown.ended() : 0;
                List<String> counted = regular.stream()
                        .filter(other -> other.ended() >= since && other.ended() <= each.ended())
                        .map(Result::result)
                        .toList();
                long streak = counted.reversed().stream()
                        .takeWhile(each.result()::equals)
                        .count();
                // As in Consul, a check whose first result is a failure has reached its threshold.
                boolean failedFromTheStart = streak > 0
                        && streak == counted.size()
                        && each.result().equals(CRITICAL)
                        && all.stream()
                                .filter(other -> other.reported() != null)
                                .findFirst()
                                .orElseThrow()
                                .result()
                                .equals(CRITICAL);
                assertThat(streak >= needed || failedFromTheStart)
                        .as("%s after %s", each, counted)
                        .isTrue();
            }
            shown = each;
        }
    }

    private static void assertWithinLimit(List<Long> times, int burst, int rate) {
        double taken = 0;
        long previous = 0;
        for (long time : times.stream().sorted().toList()) {
            taken = Math.max(0, taken - (time - previous) * rate / 1000.0) + 1;
            previous = time;
            assertThat(taken).as("early probes at %d", time).isLessThan(burst + 0.001);
        }
    }

    @ParameterizedTest
    @SeedSource(count = 20)
    void crashLoopIsLimitedAndNeverLeavesADeadInstancePassing(long seed) {
        Random choices = new Random(seed);
        Instance instance = startPassing(RARE);
        for (int round = 0; round < 300; round++) {
            instance.set(false, false);
            advance(1 + choices.nextInt(400));
            assertThat(instance.status).isEqualTo(CRITICAL);
            instance.set(true, choices.nextBoolean());
            advance(1 + choices.nextInt(400));
        }
        assertWithinLimit(instance.starts(), CheckSchedule.CHECK_BURST, CheckSchedule.CHECK_RATE);

        instance.set(true, true);
        advance(3000);
        assertThat(instance.status).isEqualTo(PASSING);
    }

    @Test
    void thousandNewChecksAreLimitedAndDoNotDelayALoss() {
        Instance crashing = startPassing(RARE);
        List<Instance> all = IntStream.range(0, 1000).mapToObj(_ -> start(RARE)).toList();
        all.subList(0, 500).forEach(each -> {
            each.listening = true;
            each.ready = true;
        });
        advance(1000);

        crashing.set(false, false);
        advance(0);
        assertThat(crashing.status).isEqualTo(CRITICAL);

        advance(60_000);
        assertThat(all.subList(0, 500)).allMatch(each -> each.status.equals(PASSING));
        List<Long> starts = all.stream().flatMap(each -> each.starts().stream()).toList();
        assertWithinLimit(starts, CheckSchedule.SHARED_BURST, CheckSchedule.SHARED_RATE);
    }

    @Test
    void thousandCrashLoopsAreLimited() {
        List<Instance> all = IntStream.range(0, 1000).mapToObj(_ -> start(RARE)).toList();
        for (int round = 0; round < 40; round++) {
            boolean up = round % 2 == 0;
            all.forEach(each -> each.set(up, up));
            advance(200);
        }
        advance(20_000);

        assertThat(all).noneMatch(each -> each.status.equals(PASSING));
        List<Long> starts = all.stream().flatMap(each -> each.starts().stream()).toList();
        assertWithinLimit(starts, 2 * CheckSchedule.SHARED_BURST, CheckSchedule.SHARED_RATE);
    }

    /** With the longer latency, every early probe is still running when its regular one is due. */
    @ParameterizedTest
    @ValueSource(ints = {0, 10_000})
    void regularProbesStaySpreadAfterACommonStartAndCrash(int latency) {
        List<Instance> all = IntStream.range(0, 1000)
                .mapToObj(_ -> start(TCP + "\"Interval\":\"10s\""))
                .toList();
        all.forEach(each -> each.set(true, true).latency = latency);
        advance(30_000);
        all.forEach(each -> each.set(false, false));
        advance(90_000);

        int[] perSecond = new int[10];
        all.forEach(each -> perSecond[(int) (each.starts().getLast() / 1000 % 10)]++);
        assertThat(IntStream.of(perSecond)).allMatch(count -> count > 40 && count < 160);
    }
}
