package dev.praetor.base.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Metrics whose names and labels clients choose. */
class NamedMetricsTest {

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final Metrics metrics = new Metrics(
            new MetricNames("consul", "", List.of(), true), Duration.ofSeconds(90), List.of(), clock, timers);
    private final NamedMetrics named = metrics.named();

    private String prometheus() {
        byte[] text = metrics.prometheus();
        return new String(text == null ? new byte[0] : text, StandardCharsets.UTF_8);
    }

    private static Label service(String name) {
        return new Label("service", name);
    }

    @Test
    void countsAndMeasuresByName() {
        named.increment("health.service.query", service("web"));
        named.increment("health.service.query", service("web"));
        named.add(1.5, "api.http", new Label("method", "PURGE"));

        assertThat(prometheus())
                .contains("consul_health_service_query{service=\"web\"} 2\n")
                .contains("consul_api_http_sum{method=\"PURGE\"} 1.5\n");
        assertThat(new String(metrics.json(), StandardCharsets.UTF_8))
                .contains("{\"Name\":\"consul.health.service.query\",\"Count\":2,");
    }

    @Test
    void removesIdleMetrics() {
        named.increment("health.service.query", service("once"));
        for (int i = 0; i < 11; i++) {
            named.increment("health.service.query", service("always"));
            timers.advance(Duration.ofSeconds(10));
        }
        assertThat(prometheus()).contains("{service=\"always\"} 11\n").doesNotContain("once");
    }

    @Test
    void arbitraryNamesAreBoundedAndExpireQuickly() {
        metrics.counter("client.rpc").increment();
        for (int i = 0; i < NamedMetrics.MAX_COUNTERS + 500; i++) {
            named.increment("health.service.query", service("guess" + i));
        }
        assertThat(prometheus().lines().filter(line -> line.contains("{service=\"guess")))
                .hasSize(10_000);

        timers.advance(Duration.ofSeconds(20));
        named.increment("health.service.query", service("web"));
        assertThat(prometheus())
                .contains("{service=\"web\"} 1\n", "consul_client_rpc 1\n")
                .doesNotContain("guess");
    }

    @Test
    void truncatesLongNamesAndLabels() {
        Label[] tags = new Label[1_000];
        Arrays.setAll(tags, i -> new Label("tag" + i, "x".repeat(100_000)));
        tags[0] = service("x".repeat(255) + "😀");
        named.increment("n".repeat(100_000), tags);

        assertThat(prometheus())
                .contains("{service=\"" + "x".repeat(255) + "\",")
                .hasSizeLessThan(100_000);
    }
}
