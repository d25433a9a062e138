package dev.praetor.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OpenLoopTest {

    @Test
    void chargesStallToTheRequestsQueuedBehindIt() {
        CompletableFuture<Boolean> stall = new CompletableFuture<>();
        try (OpenLoop load = new OpenLoop(1000, 1, Duration.ofMillis(10), _ -> stall.join())) {
            load.sleepUntil(Duration.ofMillis(50));
            stall.complete(true);
            Latencies latencies = load.finish();

            // Only the first request blocked, and it belongs to the warm-up. A slow machine only raises both values.
            assertThat(latencies.count()).isGreaterThanOrEqualTo(40);
            assertThat(latencies.percentileNanos(1)).isGreaterThanOrEqualTo(40_000_000);
        }
    }
}
