package dev.praetor.base.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.ManualClock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GcPausesTest {

    @Test
    void reportsTheLongestPauseOfTheLastTenMinutes() {
        ManualClock clock = new ManualClock(0);
        // These pauses are longer than any real one during the test.
        try (GcPauses pauses = GcPauses.observe(clock, _ -> {})) {
            pauses.record(900_000);
            clock.advance(Duration.ofMinutes(6));
            pauses.record(700_000);
            pauses.record(800_000);
            pauses.record(600_000);
            assertThat(pauses.longestRecentMillis()).isEqualTo(900_000);

            clock.advance(Duration.ofMinutes(6));
            assertThat(pauses.longestRecentMillis()).isEqualTo(800_000);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Serial", "G1", "Z"})
    void countsThePausesThatTheJvmLogs(String collector) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+Use" + collector + "GC",
                        "-XX:+ExplicitGCInvokesConcurrent",
                        "-XX:TieredStopAtLevel=1",
                        "-Xms512m",
                        "-Xmx512m",
                        "-Xlog:gc,gc+phases",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Collect.class.getName())
                .redirectErrorStream(true)
                .start();
        List<String> lines = process.inputReader(StandardCharsets.UTF_8).lines().toList();

        long logged = lines.stream().filter(line -> line.contains(" Pause ")).count();
        assertThat(logged).isPositive();
        assertThat(lines).contains("observed " + logged);
    }

    /** Collects once, and prints the number of pauses after it has been notified of each. */
    static final class Collect {
        private Collect() {}

        public static void main(String[] arguments) throws InterruptedException {
            Semaphore notified = new Semaphore(0);
            try (GcPauses _ = GcPauses.observe(Clock.SYSTEM, _ -> notified.release())) {
                System.gc();
                if (notified.tryAcquire((int) GcPauses.count(), 1, TimeUnit.MINUTES)) {
                    System.out.println("observed " + GcPauses.count());
                }
            }
        }
    }
}
