package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.build.SeedSource;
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

/** Runs schedules against scripted programs; {@code CheckTimingsTest} generates others. Times are milliseconds. */
class CheckScheduleTest {

    private static final String TCP = "\"TCP\":\"a:1\",";
    private static final String RARE = TCP + "\"Interval\":\"100000h\"";
    private static final String PASSING = "passing";
    private static final String CRITICAL = "critical";

    /** Makes the clock overflow during each test. */
    private static final long ORIGIN = Long.MAX_VALUE - 5_000_000_000L;

    private record Event(long at, long order, Runnable action) {}

    private record Result(
            long started, ProbeReason reason, @Nullable String reported) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private final Random random = new Random(Seed.VALUE);
    private final EarlyProbeLimit limit = new EarlyProbeLimit(random, ORIGIN);
    private long now;
    private long order;

    /** A check and its program, which is down at first. */
    private final class Instance {
        final CheckSchedule schedule;
        final List<Result> results = new ArrayList<>();
        String status = CRITICAL;
        boolean suspect;
        boolean listening;
        boolean ready;
        boolean forwarded;
        long latency;

        /** How long the port closes after each request. */
        long relisten;

        private long timer;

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

        boolean isListed() {
            return !suspect && !status.equals(CRITICAL);
        }

        private void setTimer() {
            long current = ++timer;
            schedule.dueNanos()
                    .ifPresent(due -> after(Math.ceilDiv(due - nanos(), 1_000_000), () -> {
                        if (timer == current) {
                            onTimer();
                        }
                    }));
        }

        private void onTimer() {
            ProbeReason reason = schedule.begin(nanos());
            setTimer();
            if (reason == null) {
                return;
            }
            long started = now;
            String result = listening && ready ? PASSING : CRITICAL;
            if (listening && relisten > 0) {
                listening = false;
                after(relisten, () -> set(true, ready));
            }
            after(latency, () -> {
                CheckUpdate update = schedule.finish(reason, new CheckResult(result, ""), nanos());
                String reported = update == null || update.shown() == null
                        ? null
                        : update.shown().status();
                results.add(new Result(started, reason, reported));
                status = reported == null ? status : reported;
                suspect = update == null ? suspect : update.suspicion() != null;
                setTimer();
                after(200, this::sample);
            });
        }

        List<Long> starts() {
            return results.stream().map(Result::started).toList();
        }

        List<Long> starts(boolean regular) {
            return results.stream()
                    .filter(result -> (result.reason() == ProbeReason.REGULAR) == regular)
                    .map(Result::started)
                    .toList();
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
        return start(fields, Handover.NONE);
    }

    private Instance start(String fields, Handover earlier) {
        Probe probe = Definitions.of(fields).probe();
        return new Instance(CheckSchedule.onAgent(probe, CRITICAL, null, earlier, limit, random, nanos()));
    }

    @Test
    void aHungProgramStaysOverdueWhenItIsRegisteredAgain() {
        String fields = TCP + "\"Interval\":\"10s\"";
        Instance first = start(fields).set(true, true);
        advance(30_000);
        first.latency = 60_000;
        advance(12_000);
        assertThat(first.schedule.isOverdue()).isTrue();

        Probe probe = Definitions.of(fields).probe();
        Handover handover = first.schedule.handover();
        Instance hung = new Instance(CheckSchedule.onAgent(probe, PASSING, null, handover, limit, random, nanos()));
        Instance fixed = new Instance(CheckSchedule.onAgent(probe, PASSING, null, handover, limit, random, nanos()));
        hung.latency = 60_000;
        fixed.set(true, true);
        for (int step = 0; step < 24; step++) {
            assertThat(hung.schedule.isOverdue()).isTrue();
            advance(500);
        }
        assertThat(fixed.schedule.isOverdue()).isFalse();
    }

    /** Returns an instance two seconds after its start. */
    private Instance startPassing(String fields) {
        Instance instance = start(fields, Handover.WARMED_UP).set(true, true);
        advance(2000);
        assertThat(instance.status).isEqualTo(PASSING);
        assertThat(instance.results).hasSize(1);
        return instance;
    }

    /** Advances to the end of an instance's next regular probe. */
    private void advanceToRegular(Instance instance) {
        int before = instance.starts(true).size();
        while (instance.starts(true).size() == before) {
            advance(1);
        }
    }

    @Test
    void newCheckWaitsASecondThenRepeatsUntilItPassesAndDiscardsItsFailures() {
        Instance instance = start(RARE);
        advance(2000);
        assertThat(instance.results).extracting(Result::reported).containsOnlyNulls();

        instance.listening = true;
        instance.ready = true;
        advance(60_000);

        assertThat(instance.starts()).containsExactly(1000L, 1050L, 1100L, 1200L, 1400L, 1800L, 2600L);
        assertThat(instance.status).isEqualTo(PASSING);
    }

    @Test
    void everyNewInstancePassesInAboutASecondButNeverEarlyInTheFirst() {
        List<Instance> all = IntStream.range(0, 90)
                .mapToObj(_ -> start(TCP + "\"Interval\":\"10s\"").set(true, true))
                .toList();
        advance(1250);

        assertThat(all).allMatch(Instance::isListed);
        assertThat(all.stream().flatMap(each -> each.starts(false).stream())).containsOnly(1000L);
    }

    @Test
    void repeatsOfANewCheckEndAfterOneInterval() {
        Instance instance = start(TCP + "\"Interval\":\"10s\"");
        advance(60_000);

        assertThat(instance.starts(false)).isNotEmpty().allMatch(start -> start < 11_000);
        assertThat(instance.starts(true)).hasSize(6);
    }

    @Test
    void lossMakesTheCheckSuspectUntilTheFirstSuccess() {
        Instance instance = startPassing(RARE + ",\"SuccessBeforePassing\":3");

        instance.set(false, false);
        advance(2500);
        assertThat(instance.suspect).isTrue();
        instance.set(true, false);
        advance(150);
        assertThat(instance.suspect).isTrue();
        instance.set(true, true);
        advance(60_000);

        assertThat(instance.starts()).containsExactly(1000L, 2000L, 3000L, 4000L, 4500L, 4550L, 4600L, 4700L);
        assertThat(instance.suspect).isFalse();
        assertThat(instance.results).extracting(Result::reported).doesNotContain(CRITICAL);
    }

    @Test
    void aRegularFailureReplacesTheSuspicionAndItsProbes() {
        Instance instance = start(TCP + "\"Interval\":\"10s\"").set(true, true);
        advanceToRegular(instance);
        advance(1000);
        instance.set(false, false);
        advance(0);
        assertThat(instance.suspect).isTrue();

        advanceToRegular(instance);
        List<Long> early = instance.starts(false);
        advance(60_000);

        assertThat(instance.suspect).isFalse();
        assertThat(instance.status).isEqualTo(CRITICAL);
        assertThat(instance.starts(false)).isEqualTo(early);
    }

    @Test
    void noticesAProgramThatPassesAndCrashesBetweenTwoSamples() {
        Instance instance = start(RARE);
        instance.listening = true;
        instance.ready = true;
        advance(1010);
        assertThat(instance.isListed()).isTrue();

        instance.listening = false;
        advance(2200);

        assertThat(instance.isListed()).isFalse();
    }

    @Test
    void noticesACrashRightAfterAProbeIfTheListenerSurvivedTheOneBefore() {
        Instance instance = start(TCP + "\"Interval\":\"10s\"").set(true, true);
        advanceToRegular(instance);
        advanceToRegular(instance);

        instance.set(false, false);
        advance(2000);

        assertThat(instance.suspect).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 500, 1000, 5000, 9000})
    void anEndpointThatClosesAfterEachRequestSettlesOnRegularProbes(int relisten) {
        List<Instance> all = IntStream.range(0, 40)
                .mapToObj(index -> start(TCP + "\"Interval\":\"10s\"").set(true, index % 4 > 0 || relisten > 1000))
                .toList();
        all.forEach(each -> each.relisten = relisten);
        advance(40_000);

        for (int step = 0; step < 600; step++) {
            advance(100);
            assertThat(all).allMatch(each -> each.isListed() == each.ready);
        }
        assertThat(all.stream()
                        .filter(each -> each.ready || relisten > 200)
                        .flatMap(each -> each.starts(false).stream()))
                .allMatch(start -> start < 40_000);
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
    void aCheckThatToleratesFailuresRidesOutRestarts() {
        Instance tolerant = startPassing(RARE + ",\"FailuresBeforeCritical\":2");
        Instance warning = startPassing(RARE + ",\"FailuresBeforeWarning\":1,\"FailuresBeforeCritical\":2");

        for (int round = 0; round < 10; round++) {
            for (Instance each : List.of(tolerant, warning)) {
                each.set(round % 2 == 1, true);
                advance(1000);
                assertThat(each.status).isEqualTo(PASSING);
                assertThat(each.suspect).isFalse();
            }
        }
    }

    @Test
    void onlyOneEarlySuccessCountsTowardAWarmUp() {
        Instance instance =
                start(TCP + "\"Interval\":\"10s\",\"SuccessBeforePassing\":3").set(true, true);
        advance(20_000);

        assertThat(instance.starts(false)).containsExactly(1000L);
        assertThat(instance.results).extracting(Result::reported).containsExactly(null, null, PASSING);
        assertThat(instance.starts().getLast()).isGreaterThanOrEqualTo(15_000);
    }

    @Test
    void aProgramThatListensLateIsNotFailedByItsWarmUp() {
        Instance instance = start(TCP + "\"Interval\":\"30s\",\"SuccessBeforePassing\":4");
        advance(10_000);
        instance.set(true, true);
        advance(80_000);

        assertThat(instance.results).extracting(Result::reported).containsOnly(null, PASSING);
    }

    @ParameterizedTest
    @ValueSource(ints = {3000, 12_000})
    void registeringAgainContinuesAWarmUp(int period) {
        String fields = TCP + "\"Interval\":\"10s\",\"SuccessBeforePassing\":3";
        Instance instance = start(fields).set(true, true);
        for (int round = 0; round < 3; round++) {
            advance(period);
            instance = start(fields, instance.schedule.handover()).set(true, true);
        }
        advance(1250);

        assertThat(instance.isListed()).isTrue();
    }

    @Test
    void registeringOftenDoesNotStallAWarmUpWithoutEarlyProbes() {
        String fields = TCP + "\"Interval\":\"10s\",\"SuccessBeforePassing\":3";
        Probe probe = Definitions.of(fields).probe();
        Handover earlier = Handover.NONE;
        boolean listed = false;
        for (int round = 0; round < 200 && !listed; round++) {
            events.clear();
            Instance instance =
                    new Instance(CheckSchedule.onAgent(probe, CRITICAL, null, earlier, null, random, nanos()));
            instance.set(true, true);
            advance(4000);
            earlier = instance.schedule.handover();
            listed = instance.isListed();
        }

        assertThat(listed).isTrue();
    }

    @Test
    void registeringAgainDoesNotHideACrash() {
        Probe probe = Definitions.of(RARE).probe();
        Handover earlier = startPassing(RARE).schedule.handover();
        Instance again = new Instance(CheckSchedule.onAgent(probe, PASSING, null, earlier, limit, random, nanos()));
        again.set(true, true);
        advance(300);

        again.set(false, false);
        advance(2000);

        assertThat(again.suspect).isTrue();
    }

    @Test
    void aSlowRegularProbeDoesNotProlongASuspicion() {
        Instance instance = start(TCP + "\"Interval\":\"10s\"").set(true, true);
        advanceToRegular(instance);
        advanceToRegular(instance);
        advance(9000);
        instance.set(false, false);
        advance(900);
        assertThat(instance.suspect).isTrue();

        instance.latency = 10_000;
        instance.set(true, true);
        advance(200);
        instance.latency = 0;
        advance(500);

        assertThat(instance.suspect).isFalse();
    }

    @Test
    void oneCrashSoonAfterTheStartIsNoCrashLoop() {
        Instance instance = start(TCP + "\"Interval\":\"1h\"").set(true, true);
        advance(2000);
        instance.set(false, false);
        while (instance.starts(true).isEmpty() || !instance.status.equals(CRITICAL)) {
            advance(1000);
        }

        instance.set(true, true);
        advance(1000);

        assertThat(instance.isListed()).isTrue();
    }

    @Test
    void aWrongEarlyPassIsNotRepeatedUntilARegularProbeSucceeds() {
        Instance instance = start(TCP + "\"Interval\":\"10s\"");
        List<Boolean> listed = new ArrayList<>();
        for (int round = 0; round < 4; round++) {
            instance.set(round == 3, true);
            advanceToRegular(instance);
            advance(1000);
            instance.set(false, false);
            advanceToRegular(instance);
            advance(1000);
            instance.set(true, true);
            advance(1000);
            listed.add(instance.isListed());
        }

        assertThat(listed).containsExactly(true, false, false, true);
    }

    @Test
    void aHungEarlyProbeDoesNotDelayOrOverruleARegularOne() {
        Instance instance = start(TCP + "\"Interval\":\"10s\"");
        advance(20_000);
        advanceToRegular(instance);
        long last = now;
        advance(1000);

        instance.latency = 9500;
        instance.set(true, false);
        advance(1);
        instance.latency = 0;
        instance.ready = true;
        advance(10_000);

        assertThat(instance.starts(true)).endsWith(last, last + 10_000);
        assertThat(instance.results.getLast()).isEqualTo(new Result(last + 1000, ProbeReason.GAIN, null));
        assertThat(instance.isListed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"Args\":[\"true\"]", "\"Args\":[\"true\"],\"DockerContainerID\":\"db\""})
    void commandsNeverRunEarlyButFirstRunWithinAMinute(String command) {
        Instance instance = start(command + ",\"Interval\":\"100000h\"").set(true, true);
        advance(60_000);
        instance.set(false, false);
        advance(60_000);

        assertThat(instance.results).extracting(Result::reason).containsExactly(ProbeReason.REGULAR);
        assertThat(instance.isListed()).isTrue();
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
        advance(1100);

        assertThat(created.starts()).containsExactly(1000L, 1050L, 1100L);
        assertThat(created.results).extracting(Result::reported).containsExactly(CRITICAL, null, null);
        assertThat(passing.results).extracting(Result::reported).hasSize(6).containsOnlyNulls();
        assertThat(moved.results).extracting(Result::reported).containsExactly(CRITICAL);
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
    void crashLoopIsLimitedAndNeverLeavesADeadInstanceListed(long seed) {
        Random choices = new Random(seed);
        Instance instance = startPassing(RARE);
        for (int round = 0; round < 300; round++) {
            instance.set(false, false);
            advance(1 + choices.nextInt(400));
            assertThat(instance.isListed()).isFalse();
            instance.set(true, choices.nextBoolean());
            advance(1 + choices.nextInt(400));
            // A loss right after a success is doubtful.
            while (instance.isListed() && now < instance.starts().getLast() + 500) {
                advance(1);
            }
        }
        assertWithinLimit(instance.starts(), EarlyProbeLimit.CHECK_BURST, EarlyProbeLimit.CHECK_RATE);

        instance.set(true, true);
        advance(2000);
        assertThat(instance.isListed()).isTrue();
    }

    @Test
    void thousandNewChecksAreLimitedAndDoNotDelayALoss() {
        Instance crashing = startPassing(RARE);
        List<Instance> all = IntStream.range(0, 1000).mapToObj(_ -> start(RARE)).toList();
        all.subList(0, 500).forEach(each -> {
            each.listening = true;
            each.ready = true;
        });
        advance(2000);

        crashing.set(false, false);
        advance(0);
        assertThat(crashing.suspect).isTrue();

        advance(60_000);
        assertThat(all.subList(0, 500)).allMatch(Instance::isListed);
        List<Long> starts = all.stream().flatMap(each -> each.starts().stream()).toList();
        assertWithinLimit(starts, EarlyProbeLimit.SHARED_BURST, EarlyProbeLimit.SHARED_RATE);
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

        assertThat(all).noneMatch(Instance::isListed);
        List<Long> starts = all.stream().flatMap(each -> each.starts().stream()).toList();
        assertWithinLimit(starts, 2 * EarlyProbeLimit.SHARED_BURST, EarlyProbeLimit.SHARED_RATE);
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
        all.forEach(each -> perSecond[(int) (each.starts(true).getLast() / 1000 % 10)]++);
        assertThat(IntStream.of(perSecond)).allMatch(count -> count > 40 && count < 160);
    }
}
