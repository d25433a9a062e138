package dev.praetor.agent.config;

import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.TelemetryKeys;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.metrics.SinkAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Builds the telemetry configuration. Invalid filters are skipped with a warning (config.md sections 6 and 10.3). Not
 * thread-safe.
 */
final class TelemetryBuilder {

    private final Settings settings;
    private final List<String> warnings;

    TelemetryBuilder(Settings settings, List<String> warnings) {
        this.settings = settings;
        this.warnings = warnings;
    }

    TelemetryConfig build() throws ConfigException {
        checkSink(TelemetryKeys.STATSD_ADDRESS, SinkAddress::network, "host:port");
        checkSink(TelemetryKeys.STATSITE_ADDRESS, SinkAddress::network, "host:port");
        checkSink(TelemetryKeys.DOGSTATSD_ADDR, SinkAddress::networkOrSocketFile, "host:port or unix:///path");
        return new TelemetryConfig(
                settings.get(TelemetryKeys.METRICS_PREFIX),
                settings.get(TelemetryKeys.DISABLE_HOSTNAME),
                settings.get(TelemetryKeys.FILTER_DEFAULT),
                filters(),
                settings.get(TelemetryKeys.PROMETHEUS_RETENTION_TIME));
    }

    private void checkSink(Key<String> key, Consumer<String> parser, String form) throws ConfigException {
        String address = settings.get(key);
        if (address.isEmpty()) {
            return;
        }
        try {
            parser.accept(address);
        } catch (IllegalArgumentException invalid) {
            throw new ConfigException(
                    key + " " + GoQuote.quote(address) + " is invalid: " + invalid.getMessage() + ". Use " + form);
        }
    }

    private List<String> filters() {
        List<String> filters = new ArrayList<>();
        for (String rule : settings.get(TelemetryKeys.PREFIX_FILTER)) {
            if (rule.isEmpty()) {
                warnings.add("Cannot have empty filter rule in prefix_filter");
            } else if (rule.charAt(0) == '+' || rule.charAt(0) == '-') {
                filters.add(rule);
            } else {
                warnings.add("Filter rule must begin with either '+' or '-': " + GoQuote.quote(rule));
            }
        }
        return List.copyOf(filters);
    }
}
