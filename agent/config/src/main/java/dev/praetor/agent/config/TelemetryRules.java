package dev.praetor.agent.config;

import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.TelemetryKeys;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.metrics.SinkAddress;
import java.util.List;
import java.util.function.Consumer;

/** Validates the telemetry settings (config.md sections 6 and 10.3). Pure. */
public final class TelemetryRules {

    private TelemetryRules() {}

    /** Returns the valid rules of {@code prefix_filter}: {@code +prefix} or {@code -prefix}. */
    public static List<String> filters(Settings settings) {
        return settings.get(TelemetryKeys.PREFIX_FILTER).stream()
                .filter(TelemetryRules::isFilter)
                .toList();
    }

    /** Rejects invalid sink addresses, and warns about the filter rules that are skipped. */
    static void check(Settings settings, List<String> warnings) throws ConfigException {
        checkSink(settings, TelemetryKeys.STATSD_ADDRESS, SinkAddress::network, "host:port");
        checkSink(settings, TelemetryKeys.STATSITE_ADDRESS, SinkAddress::network, "host:port");
        checkSink(
                settings, TelemetryKeys.DOGSTATSD_ADDR, SinkAddress::networkOrSocketFile, "host:port or unix:///path");
        for (String rule : settings.get(TelemetryKeys.PREFIX_FILTER)) {
            if (rule.isEmpty()) {
                warnings.add("Cannot have empty filter rule in prefix_filter");
            } else if (!isFilter(rule)) {
                warnings.add("Filter rule must begin with either '+' or '-': " + GoQuote.quote(rule));
            }
        }
    }

    private static boolean isFilter(String rule) {
        return rule.startsWith("+") || rule.startsWith("-");
    }

    private static void checkSink(Settings settings, Key<String> key, Consumer<String> parser, String form)
            throws ConfigException {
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
}
