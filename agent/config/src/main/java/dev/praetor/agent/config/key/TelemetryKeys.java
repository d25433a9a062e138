package dev.praetor.agent.config.key;

import static java.time.Duration.ZERO;

import java.time.Duration;
import java.util.List;

/** Settings for metrics. */
public final class TelemetryKeys {

    static final KeyGroup KEYS = new KeyGroup("Telemetry", Scope.LOCAL);
    private static final KeyGroup RELOADABLE = KEYS.reloadable();

    public static final Key<String> METRICS_PREFIX = KEYS.text(
                    "telemetry.metrics_prefix", "consul", "Telemetry.MetricsPrefix", "Telemetry.PrometheusOpts.Name")
            .doc("First part of every metric name.");
    public static final Key<Boolean> DISABLE_HOSTNAME = KEYS.flag(
                    "telemetry.disable_hostname", false, "Telemetry.DisableHostname")
            .doc("Omits the host name from gauge names.");
    public static final Key<List<String>> PREFIX_FILTER = RELOADABLE
            .strings("telemetry.prefix_filter", List.of())
            .doc("Metric prefixes to allow (`+name`) or block (`-name`).");
    public static final Key<Boolean> FILTER_DEFAULT = RELOADABLE
            .flag("telemetry.filter_default", true, "Telemetry.FilterDefault")
            .doc("Allows metrics that no filter matches.");
    public static final Key<Boolean> ENABLE_HOST_METRICS = KEYS.flag(
                    "telemetry.enable_host_metrics", false, "Telemetry.EnableHostMetrics")
            .doc("Adds [host metrics](#host-metrics).");
    public static final Key<Duration> PROMETHEUS_RETENTION_TIME = KEYS.duration(
                    "telemetry.prometheus_retention_time", ZERO, "Telemetry.PrometheusOpts.Expiration")
            .nonPositive(NonPositive.ZERO)
            .doc("Time to keep an idle Prometheus series; `0s` means one minute. With a positive value, gauges also"
                    + " appear under names with the host name.");
    public static final Key<String> STATSD_ADDRESS = KEYS.text("telemetry.statsd_address", "", "Telemetry.StatsdAddr")
            .doc("`host:port` of a StatsD server (UDP).");
    public static final Key<String> STATSITE_ADDRESS = KEYS.text(
                    "telemetry.statsite_address", "", "Telemetry.StatsiteAddr")
            .doc("`host:port` of a statsite server (TCP).");
    public static final Key<String> DOGSTATSD_ADDR = KEYS.text(
                    "telemetry.dogstatsd_addr", "", "Telemetry.DogstatsdAddr")
            .doc("`host:port` (UDP) or `unix:///path` of a DogStatsD server.");
    public static final Key<List<String>> DOGSTATSD_TAGS = KEYS.strings(
                    "telemetry.dogstatsd_tags", List.of(), "Telemetry.DogstatsdTags")
            .doc("`name:value` tags for all DogStatsD metrics.");
    public static final Key<Boolean> CERTIFICATE_ENABLED = KEYS.flag("telemetry.certificate.enabled", true)
            .doc("Logs certificates before they [expire](../operate/security/certificates.md), and reports"
                    + " metrics for each leaf certificate.");
    public static final Key<Integer> CERTIFICATE_WARNING_DAYS = KEYS.integer(
                    "telemetry.certificate.warning_threshold_days", 30)
            .doc("Days before a certificate's expiry at which the agent starts to log warnings.");
    public static final Key<Integer> CERTIFICATE_CRITICAL_DAYS = KEYS.integer(
                    "telemetry.certificate.critical_threshold_days", 7)
            .doc("Days before a certificate's expiry at which those warnings become errors.");

    private TelemetryKeys() {}
}
