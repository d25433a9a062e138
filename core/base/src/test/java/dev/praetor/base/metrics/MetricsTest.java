package dev.praetor.base.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.build.AllocatedBytes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Covers metrics.md section 1 and 1.1. */
class MetricsTest {

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final MetricNames names = new MetricNames(
            "consul", "myhost", List.of("-consul.rpc.server.call", "+consul.rpc.server.call.kept"), true);
    private final Metrics metrics = new Metrics(names, Duration.ZERO, List.of(), clock, timers);

    private String json() {
        return new String(metrics.json(), StandardCharsets.UTF_8);
    }

    @Test
    void reportsTheCurrentIntervalUntilOneCompletes() {
        metrics.counter("client.rpc").increment();
        metrics.counter("client.rpc").add(2);
        assertThat(json())
                .contains("\"Counters\":[{\"Name\":\"consul.client.rpc\",\"Count\":2,\"Rate\":0.3,\"Sum\":3,\"Min\":1,"
                        + "\"Max\":2,\"Mean\":1.5,\"Stddev\":0.7071067811865476,\"Labels\":{}}]")
                .contains("\"Points\":[]");
    }

    @Test
    void showsRestrictedSeriesOnlyToKnownReadersAndToSinksThatRequestThem() {
        List<String> pushed = new ArrayList<>();
        MetricSink sink = new MetricSink() {
            @Override
            public void gauge(String name, List<Label> labels, double value) {
                labels.forEach(label -> pushed.add(label.value()));
            }

            @Override
            public void counter(String name, List<Label> labels, double value) {}

            @Override
            public void sample(String name, List<Label> labels, double value) {}

            @Override
            public void close() {}
        };
        Metrics exported = new Metrics(names, Duration.ofMinutes(1), List.of(sink), clock, timers);
        exported.restrictedGauge(
                "instances",
                () -> List.of(new RestrictedSeries("shop", List.of(1)), new RestrictedSeries("payroll", List.of(2))));
        List<String> streamed = new ArrayList<>();
        exported.listen(json -> streamed.add(new String(json, StandardCharsets.UTF_8)));
        timers.advance(Duration.ofSeconds(10));

        assertThat(exported.json("shop"::equals))
                .asString(StandardCharsets.UTF_8)
                .contains("shop")
                .doesNotContain("payroll");
        assertThat(exported.prometheus("shop"::equals, List.of()))
                .asString(StandardCharsets.UTF_8)
                .contains("consul_instances{service=\"shop\"} 1")
                .doesNotContain("payroll");
        assertThat(streamed).singleElement().asString().doesNotContain("shop", "payroll");
        assertThat(exported.signalText()).doesNotContain("shop", "payroll");
        assertThat(pushed).doesNotContain("shop", "payroll");

        exported.filter(List.of("+consul.instances"), true);
        timers.advance(Duration.ofSeconds(10));
        assertThat(pushed).contains("shop", "payroll");
    }

    @Test
    void showsTheLastCompleteIntervalAfterwards() {
        metrics.sample("kvs.apply").add(0.25);
        timers.advance(Duration.ofSeconds(10));
        metrics.sample("kvs.apply").add(7);
        assertThat(json()).contains("\"Name\":\"consul.kvs.apply\",\"Count\":1,\"Rate\":0.025,\"Sum\":0.25");
        timers.advance(Duration.ofSeconds(20));
        assertThat(json()).contains("\"Samples\":[]");
    }

    @Test
    void prefixesOnlyGaugesWithTheHostname() {
        metrics.gauge("runtime.alloc_bytes").set(1234.5);
        assertThat(json())
                .contains(
                        "\"Gauges\":[{\"Name\":\"consul.myhost.runtime.alloc_bytes\",\"Value\":1234.5,\"Labels\":{}}]");
    }

    @Test
    void separatesAndSortsSeriesByLabel() {
        metrics.sample("api.http", new Label("method", "PUT"), new Label("path", "v1_kv_"))
                .add(1);
        metrics.sample("api.http", new Label("method", "GET"), new Label("path", "v1_kv_"))
                .add(1);
        assertThat(json()).containsSubsequence("\"method\":\"GET\",\"path\":\"v1_kv_\"", "\"method\":\"PUT\"");
    }

    @Test
    void longestFilterPrefixWins() {
        metrics.counter("rpc.server.call").increment();
        metrics.counter("rpc.server.call.kept").increment();
        assertThat(json()).doesNotContain("\"consul.rpc.server.call\"").contains("\"consul.rpc.server.call.kept\"");
    }

    @Test
    void runsCollectorsBeforeEachRead() {
        metrics.collector(() -> metrics.gauge("server.isLeader").set(1));
        assertThat(json()).contains("server.isLeader\",\"Value\":1");
    }

    @Test
    void writesNumbersAsGoDoes() {
        metrics.gauge("small").set(1.0e-7f);
        metrics.gauge("large").set(1.0e7f);
        assertThat(json()).contains("\"Value\":1e-7").contains("\"Value\":10000000");
    }

    @Test
    void printsTheLastCompleteIntervalInLines() {
        metrics.gauge("state.nodes", new Label("datacenter", "dc 1")).set(3);
        metrics.counter("client.rpc").increment(2);
        metrics.sample("kvs.apply\n[x]").add(1);
        metrics.sample("kvs.apply\n[x]").add(2);
        String start = "2026-01-01 00:00:00 +0000 UTC";
        String end = "2026-01-01 00:00:10 +0000 UTC";
        timers.advance(Duration.ofSeconds(10));
        assertThat(metrics.signalText())
                .isEqualTo("[" + start + "][G] 'consul.myhost.state.nodes.dc_1': 3.000\n[" + start
                        + "][C] 'consul.client.rpc': Count: 2 Sum: 2.000 LastUpdated: " + end + "\n[" + start
                        + "][S] 'consul.kvs.apply_[x]': Count: 2 Min: 1.000 Mean: 1.500 Max: 2.000 Stddev: 0.707"
                        + " Sum: 3.000 LastUpdated: " + end + "\n");
    }

    private Metrics withSeries(List<String> services) {
        Metrics exported = new Metrics(names, Duration.ofMinutes(1), List.of(), clock, timers);
        List<RestrictedSeries> series = services.stream()
                .map(service -> new RestrictedSeries(service, List.of(12)))
                .toList();
        exported.restrictedGauge("praetor.service.instances", () -> series, new Label("status", "passing"));
        return exported;
    }

    @Test
    void aSeriesCostsLittleMoreThanItsText() {
        List<Function<Metrics, byte[]>> formats =
                List.of(each -> each.json(_ -> true), each -> each.prometheus(_ -> true, List.of()));
        Metrics few =
                withSeries(IntStream.range(0, 300).mapToObj(i -> "svc-" + i).toList());
        Metrics many =
                withSeries(IntStream.range(0, 3000).mapToObj(i -> "svc-" + i).toList());
        for (Function<Metrics, byte[]> format : formats) {
            long work = AllocatedBytes.by(
                            () -> assertThat(format.apply(many).length).isPositive())
                    - AllocatedBytes.by(
                            () -> assertThat(format.apply(few).length).isPositive());
            assertThat(work).isLessThan(5L * (format.apply(many).length - format.apply(few).length));
        }
    }

    @Test
    void restrictedSeriesAreSortedEscapedAndDistinctAfterTruncation() {
        String longName = "x".repeat(Id.MAX_LENGTH);
        assertThat(withSeries(List.of(longName + 1, "b\"\n", longName + 2, "a")).prometheus(_ -> true, List.of()))
                .asString(StandardCharsets.UTF_8)
                .contains("""
                    consul_praetor_service_instances gauge
                    consul_praetor_service_instances{service="a",status="passing"} 12
                    consul_praetor_service_instances{service="b\\"\\n",status="passing"} 12
                    consul_praetor_service_instances{service="%s",status="passing"} 12
                    #\
                    """.formatted(longName));
    }

    @Test
    void eachVariantOfARestrictedGaugeIsASeries() {
        metrics.restrictedGauge(
                "up",
                () -> List.of(new RestrictedSeries("a\"", List.of(1, 2))),
                new Label("status", "critical"),
                new Label("status", "passing"));
        assertThat(metrics.json(_ -> true)).asString(StandardCharsets.UTF_8).contains("""
            "Gauges":[{"Name":"consul.myhost.up","Value":1,"Labels":{"service":"a\\"","status":"critical"}},\
            {"Name":"consul.myhost.up","Value":2,"Labels":{"service":"a\\"","status":"passing"}}],\
            """);
    }
}
