package dev.praetor.envoy.bootstrap;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.Authority;
import dev.praetor.envoy.common.HttpProtocols;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.outbound.TelemetryCollector;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.central.EscapeHatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Configures where Envoy sends its metrics and how it tags them. */
final class Stats {
    private static final String METRICS = "envoy.config.metrics.v3.";
    private static final String COLLECTOR_CLUSTER = "consul_telemetry_collector_loopback";
    private static final String UNIX = "unix://";

    private Stats() {}

    /** Returns the bootstrap's {@code stats_*} fields, and adds the clusters that they need. */
    static Message configure(
            BootstrapOptions options,
            BootstrapConfig config,
            Map<String, String> environment,
            StaticResources resources) {
        List<Object> sinks = new ArrayList<>();
        sinkAddress("envoy_statsd_url", config, environment)
                .ifPresent(to -> sinks.add(sink("statsd", "StatsdSink", to)));
        sinkAddress("envoy_dogstatsd_url", config, environment)
                .ifPresent(to -> sinks.add(sink("dog_statsd", "DogStatsdSink", to)));
        sinks.addAll(config.objects(EscapeHatch.STATS_SINKS));
        String flushInterval = config.string("envoy_stats_flush_interval");
        String collectorDirectory = config.string("envoy_telemetry_collector_bind_socket_dir");
        if (!collectorDirectory.isEmpty()) {
            if (flushInterval.isEmpty() && sinks.isEmpty()) {
                flushInterval = "60s";
            }
            Message socket =
                    Message.of("pipe.path", TelemetryCollector.socketPath(collectorDirectory, options.proxyId()));
            resources.addCluster(HttpProtocols.useHttp2(StaticResources.cluster(COLLECTOR_CLUSTER, socket)));
            sinks.add(collectorSink());
        }
        Object tagging = config.object(EscapeHatch.STATS_CONFIG);
        if (tagging == null) {
            tagging = Message.of("stats_tags", StatsTags.of(options, config.strings("envoy_stats_tags")))
                    .with("use_all_default_tags", true);
        }
        return Message.of("stats_config", tagging)
                .withIf(!sinks.isEmpty(), "stats_sinks", sinks)
                .withIf(!flushInterval.isEmpty(), "stats_flush_interval", flushInterval);
    }

    /** A URL can be the name of an environment variable after a dollar sign, and can contain {@code ${HOST_IP}}. */
    private static Optional<Message> sinkAddress(String key, BootstrapConfig config, Map<String, String> environment) {
        String url = config.string(key);
        if (url.isEmpty()) {
            return Optional.empty();
        }
        url = url.startsWith("$")
                ? environment.getOrDefault(url.substring(1), "")
                : url.replace("${HOST_IP}", environment.getOrDefault("HOST_IP", ""));
        if (url.startsWith(UNIX)) {
            return Optional.of(Message.of("pipe.path", url.substring(UNIX.length())));
        }
        if (!url.startsWith("udp://")) {
            throw UnavailableException.failed(
                    "invalid " + key + " " + GoQuote.quote(url) + ": expected udp://IP:PORT or unix://PATH");
        }
        return Optional.of(
                Authority.parse(key, url.substring("udp://".length())).address());
    }

    private static Message sink(String name, String type, Message address) {
        return Message.of("name", "envoy.stat_sinks." + name)
                .with("typedConfig", Message.any(METRICS + type).with("address", address));
    }

    private static Message collectorSink() {
        return ListenerOptions.filter(
                "envoy.stat_sinks.metrics_service",
                Message.any(METRICS + "MetricsServiceConfig")
                        .with("transport_api_version", "V3")
                        .with("grpc_service.envoy_grpc.cluster_name", COLLECTOR_CLUSTER)
                        .with("emit_tags_as_labels", true));
    }
}
