package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.TelemetryRules;
import dev.praetor.agent.config.key.TelemetryKeys;
import dev.praetor.agent.start.HostName;
import dev.praetor.base.metrics.LineSink;
import dev.praetor.base.metrics.MetricNames;
import dev.praetor.base.metrics.MetricSink;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.SinkAddress;
import dev.praetor.base.time.Time;
import java.util.ArrayList;
import java.util.List;

/** Builds the metrics registry and its sinks from the configuration (config.md section 6, telemetry). */
final class MetricsFactory {

    private MetricsFactory() {}

    static Metrics install(RuntimeConfig config, Time time, Lifecycle lifecycle) {
        MetricNames names = new MetricNames(
                config.get(TelemetryKeys.METRICS_PREFIX),
                config.get(TelemetryKeys.DISABLE_HOSTNAME) ? "" : HostName.ofThisMachine(),
                TelemetryRules.filters(config.settings()),
                config.get(TelemetryKeys.FILTER_DEFAULT));
        Metrics metrics = new Metrics(
                names,
                config.get(TelemetryKeys.PROMETHEUS_RETENTION_TIME),
                sinks(config.settings()),
                time.clock(),
                time.timers());
        lifecycle.onReload(changed ->
                metrics.filter(TelemetryRules.filters(changed.settings()), changed.get(TelemetryKeys.FILTER_DEFAULT)));
        lifecycle.onStop(Stop.RUNTIME, metrics::close);
        return metrics;
    }

    private static List<MetricSink> sinks(Settings settings) {
        List<MetricSink> sinks = new ArrayList<>();
        String statsite = settings.get(TelemetryKeys.STATSITE_ADDRESS);
        if (!statsite.isEmpty()) {
            SinkAddress.Network address = SinkAddress.network(statsite);
            sinks.add(LineSink.statsite(address.host(), address.port()));
        }
        String statsd = settings.get(TelemetryKeys.STATSD_ADDRESS);
        if (!statsd.isEmpty()) {
            SinkAddress.Network address = SinkAddress.network(statsd);
            sinks.add(LineSink.statsd(address.host(), address.port()));
        }
        String dogstatsd = settings.get(TelemetryKeys.DOGSTATSD_ADDR);
        if (!dogstatsd.isEmpty()) {
            sinks.add(LineSink.dogstatsd(
                    SinkAddress.networkOrSocketFile(dogstatsd), settings.get(TelemetryKeys.DOGSTATSD_TAGS)));
        }
        return sinks;
    }
}
