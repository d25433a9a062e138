package dev.praetor.base.metrics;

import dev.praetor.base.go.GoFloat;
import java.util.List;
import java.util.Locale;

/** The statsd and DogStatsD line formats. Stateless. */
enum LineFormat {
    /** Label values become parts of the name, and values have six decimals. Also used for statsite. */
    STATSD {
        @Override
        String line(String name, List<Label> labels, double value, String type, List<String> tags) {
            StringBuilder out = new StringBuilder(name);
            labels.forEach(label -> out.append('.').append(label.value()));
            return MetricNameSanitizer.statsd(out.toString()) + ":" + String.format(Locale.ROOT, "%f", value) + "|"
                    + type + "\n";
        }
    },

    /** Labels become tags. */
    DOGSTATSD {
        @Override
        String line(String name, List<Label> labels, double value, String type, List<String> tags) {
            StringBuilder out = new StringBuilder(MetricNameSanitizer.statsd(name)).append(':');
            if (type.equals("ms")) {
                out.append(String.format(Locale.ROOT, "%f", value));
            } else {
                out.append(GoFloat.json(value));
            }
            out.append('|').append(type);
            String separator = "|#";
            for (String tag : tags) {
                out.append(separator).append(MetricNameSanitizer.tag(tag));
                separator = ",";
            }
            for (Label label : labels) {
                out.append(separator).append(MetricNameSanitizer.tag(label.name()));
                if (!label.value().isEmpty()) {
                    out.append(':').append(MetricNameSanitizer.tag(label.value()));
                }
                separator = ",";
            }
            return out.append('\n').toString();
        }
    };

    abstract String line(String name, List<Label> labels, double value, String type, List<String> tags);
}
