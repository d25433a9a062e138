package dev.praetor.agent.doctor;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.metrics.GaugeValue;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.verdict.Alarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reports the problems of {@code doctor} and the verdict to Prometheus. Thread-safe.
 *
 * <p>Only a scrape starts a check, with the scraper's token, so an agent that nobody scrapes does no work, and each token
 * has its own result. A check takes seconds when a server is silent, which is when the metrics matter most. So a scrape
 * waits only briefly, and otherwise gets the previous result while the check continues. A token has one check at a time,
 * followed by a pause that grows with the check's duration, so frequent scrapes add no load.
 *
 * <p>A problem has a series only while it lasts. {@code praetor.checked} tells a healthy agent from one without a result.
 */
final class ProblemMetrics {

    static final List<GaugeValue> UNCHECKED = series(List.of(), false);

    private static final Duration MAX_WAIT = Duration.ofSeconds(1);
    private static final Duration MIN_PAUSE = Duration.ofSeconds(5);
    private static final int PAUSE_PER_DURATION = 3;
    private static final Duration MAX_AGE = Duration.ofMinutes(5);
    private static final int MAX_TOKENS = 8;

    private final Clock clock;

    @GuardedBy("this")
    private final SequencedMap<String, Scraper> scrapers = new LinkedHashMap<>(16, 0.75f, true);

    ProblemMetrics(Clock clock) {
        this.clock = clock;
    }

    /** @param isComplete whether every check has run */
    static List<GaugeValue> series(List<Alarm> alarms, boolean isComplete) {
        List<GaugeValue> series = new ArrayList<>();
        series.add(new GaugeValue("praetor.checked", List.of(), isComplete ? 1 : 0));
        for (Alarm alarm : alarms) {
            List<Label> labels = List.of(
                    new Label("check", alarm.check()),
                    new Label("problem", alarm.problem()),
                    new Label("severity", alarm.severity()));
            series.add(new GaugeValue("praetor.problem", labels, 1));
        }
        return List.copyOf(series);
    }

    /** Never fails. The reply completes at once, or on a virtual thread. */
    Reply<List<GaugeValue>> read(String token, Supplier<Reply<List<GaugeValue>>> check) {
        Scraper scraper = scraper(token);
        if (!scraper.begin()) {
            return Reply.of(scraper.result());
        }
        CountDownLatch ended = new CountDownLatch(1);
        Reply.defer(check).whenDone(outcome -> {
            scraper.end(outcome instanceof Outcome.Success<List<GaugeValue>>(var found) ? found : UNCHECKED);
            ended.countDown();
        });
        return Reply.by(Thread::startVirtualThread, () -> {
            var _ = ended.await(MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS);
            return scraper.result();
        });
    }

    private synchronized Scraper scraper(String token) {
        Scraper scraper = scrapers.computeIfAbsent(token, _ -> new Scraper());
        if (scrapers.size() > MAX_TOKENS) {
            scrapers.pollFirstEntry();
        }
        return scraper;
    }

    /** The checks of one token. Guarded by its own lock. */
    private final class Scraper {
        private List<GaugeValue> result = UNCHECKED;
        private boolean isRunning;
        private long beganNanos;
        private long endedNanos = clock.nanoTime();
        private long pauseNanos;

        /** Returns whether the caller must run a check. */
        synchronized boolean begin() {
            if (isRunning || clock.nanoTime() - endedNanos < pauseNanos) {
                return false;
            }
            isRunning = true;
            beganNanos = clock.nanoTime();
            return true;
        }

        synchronized void end(List<GaugeValue> found) {
            result = found;
            isRunning = false;
            endedNanos = clock.nanoTime();
            pauseNanos = Math.clamp(
                    PAUSE_PER_DURATION * (endedNanos - beganNanos), MIN_PAUSE.toNanos(), MAX_AGE.toNanos() / 10);
        }

        synchronized List<GaugeValue> result() {
            return clock.nanoTime() - endedNanos > MAX_AGE.toNanos() ? UNCHECKED : result;
        }
    }
}
