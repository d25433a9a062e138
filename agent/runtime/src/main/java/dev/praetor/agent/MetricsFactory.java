package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.TelemetryConfig;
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
        TelemetryConfig telemetry = config.telemetry();
        MetricNames names = new MetricNames(
                telemetry.prefix(),
                telemetry.disableHostname() ? "" : HostName.ofThisMachine(),
                telemetry.prefixFilter(),
                telemetry.filterDefault());
        Metrics metrics = new Metrics(
                names, telemetry.prometheusRetention(), sinks(config.settings()), time.clock(), time.timers());
        lifecycle.onReload(changed -> metrics.filter(
                changed.telemetry().prefixFilter(), changed.telemetry().filterDefault()));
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
