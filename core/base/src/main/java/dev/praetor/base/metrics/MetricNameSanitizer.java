package dev.praetor.base.metrics;

/**
 * Sanitizes metric names and labels for each output format. They may contain untrusted text (services, tags, events),
 * which must not end a line or inject another metric. Pure.
 */
final class MetricNameSanitizer {

    private MetricNameSanitizer() {}

    /** Replaces line breaks and terminal control characters with {@code _}. */
    static String visible(String text) {
        return replace(text, "");
    }

    /** Sanitizes a name part for statsd, where colons, spaces and bars are separators. */
    static String statsd(String text) {
        return replace(text, ": |");
    }

    /** Sanitizes a tag name or value for DogStatsD, where commas and bars are separators. */
    static String tag(String text) {
        return replace(text, ",|");
    }

    private static String replace(String text, String separators) {
        StringBuilder clean = null;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (endsLine(c) || separators.indexOf(c) >= 0) {
                if (clean == null) {
                    clean = new StringBuilder(text);
                }
                clean.setCharAt(i, '_');
            }
        }
        return clean == null ? text : clean.toString();
    }

    private static boolean endsLine(char c) {
        return Character.isISOControl(c) || c == '\u2028' || c == '\u2029';
    }

    /** Sanitizes a name for Prometheus: letters, digits, underscores and colons, with no leading digit. */
    static String prometheus(String text) {
        StringBuilder clean = new StringBuilder(text.length() + 1);
        if (!text.isEmpty() && isDigit(text.charAt(0))) {
            clean.append('_');
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean valid = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || isDigit(c) || c == ':';
            clean.append(valid ? c : '_');
        }
        return clean.toString();
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
