package dev.praetor.envoy.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.envoy.common.Authority;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.testing.Recordings;
import dev.praetor.envoy.testing.Scenario;
import dev.praetor.model.catalog.AccessLogsConfig;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BootstrapTest {
    private static final BootstrapOptions.Prometheus PROMETHEUS =
            new BootstrapOptions.Prometheus("/metrics", 0, "", "", "");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tcp-upstream",
                "bootstrap-flags",
                "bootstrap-options",
                "bootstrap-collector",
                "access-logs-text",
                "access-logs-json",
                "access-logs-default"
            })
    void matchesConsul(String name) {
        Proxy proxy = Scenario.load(name).evaluator().get(new Input.Registration(Scenario.NODE, "web-sidecar-proxy"));
        Map<String, Object> expected = Recordings.object(
                Recordings.object(Recordings.proxies(name).get("web")).get("bootstrap"));
        Map<String, Object> config = Objects.requireNonNullElse(proxy.config().config(), Map.of());
        Map<String, Object> actual = new TreeMap<>(Recordings.parse(Bootstrap.json(
                options(proxy.config().accessLogs(), name.equals("bootstrap-flags")), config, Map.of())));
        if (!expected.containsKey("stats_config")) {
            actual.remove("stats_config"); // most recordings omit it
        }
        assertThat(actual.keySet()).isEqualTo(expected.keySet());
        expected.forEach((key, value) -> assertThat(actual.get(key)).as(key).isEqualTo(value));
    }

    @Test
    void offersTls13ToTheAgent() {
        BootstrapOptions options = options(new AccessLogsConfig(false, false, "", "", "", ""), false, "ca");

        assertThat(Bootstrap.json(options, Map.of(), Map.of()))
                .contains("\"tls_maximum_protocol_version\": \"TLSv1_3\"");
    }

    @Test
    void registeredValuesCannotAddJsonToATemplate() {
        BootstrapOptions options = options(new AccessLogsConfig(false, false, "", "", "", ""), false);
        Map<String, String> config = Map.of(BootstrapTemplate.KEY, "{}", "envoy_stats_flush_interval", "1s\", \"a");

        assertThat(BootstrapTemplate.find(options, config, Map.of())
                        .orElseThrow()
                        .fields())
                .containsEntry("StatsFlushInterval", "1s\\\", \\\"a");
    }

    @Test
    void expandsVariablesInSinkUrls() {
        Map<String, String> config =
                Map.of("envoy_statsd_url", "udp://${HOST_IP}:8125", "envoy_dogstatsd_url", "$SINK");
        assertThat(json(config, Map.of("HOST_IP", "127.0.0.9", "SINK", "unix:///run/dog.sock")))
                .contains("\"address\": \"127.0.0.9\"", "\"path\": \"/run/dog.sock\"");
    }

    @ParameterizedTest
    @CsvSource({
        "envoy_statsd_url,tcp://a:1",
        "envoy_stats_bind_addr,9102",
        "envoy_stats_bind_addr,a:70000",
        "envoy_tracing_json,[]",
        "envoy_extra_static_clusters_json,{",
        "envoy_extra_stats_sinks_json,1"
    })
    void namesTheInvalidKey(String key, String value) {
        assertThatThrownBy(() -> json(Map.of(key, value), Map.of())).hasMessageContaining(key);
    }

    private static String json(Map<String, String> config, Map<String, String> environment) {
        return Bootstrap.json(options(new AccessLogsConfig(false, false, "", "", "", ""), false), config, environment);
    }

    private static BootstrapOptions options(AccessLogsConfig logs, boolean flags) {
        return options(logs, flags, null);
    }

    private static BootstrapOptions options(AccessLogsConfig logs, boolean flags, @Nullable String ca) {
        return new BootstrapOptions(
                "web-sidecar-proxy",
                "web",
                "web",
                "dc1",
                "",
                new BootstrapOptions.Agent(local("agent.grpc").address(), ca, ""),
                local("web.admin"),
                "/dev/null",
                logs,
                flags ? local("web.ready") : null,
                flags
                        ? new BootstrapOptions.Prometheus("/scrape", Recordings.port("web.merged"), "", "", "")
                        : PROMETHEUS,
                flags);
    }

    private static Authority local(String port) {
        return new Authority("127.0.0.1", Recordings.port(port));
    }
}
