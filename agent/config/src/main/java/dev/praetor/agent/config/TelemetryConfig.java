package dev.praetor.agent.config;

import java.time.Duration;
import java.util.List;

/**
 * Telemetry settings (config.md section 6, metrics.md section 1).
 *
 * @param prefix the metric name prefix
 * @param disableHostname whether to omit the host name from gauges
 * @param filterDefault whether to emit metrics that match no filter
 * @param prefixFilter {@code +prefix} or {@code -prefix}
 * @param prometheusRetention 0 disables the Prometheus format
 */
public record TelemetryConfig(
        String prefix,
        boolean disableHostname,
        boolean filterDefault,
        List<String> prefixFilter,
        Duration prometheusRetention) {}
