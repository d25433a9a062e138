package dev.praetor.base.metrics;

import java.util.List;

/**
 * The naming and filtering rules for metrics (metrics.md section 1.1).
 *
 * @param prefix prepended to every name; may be empty
 * @param host the host name that follows the prefix in gauge names; empty for none
 * @param filters {@code +prefix} or {@code -prefix} rules on full names; the longest match wins
 * @param allowByDefault whether to allow names that match no filter
 */
public record MetricNames(String prefix, String host, List<String> filters, boolean allowByDefault) {

    public MetricNames {
        filters = List.copyOf(filters);
    }

    String counter(String name) {
        return prefix.isEmpty() ? name : prefix + "." + name;
    }

    String gauge(String name) {
        return counter(host.isEmpty() ? name : host + "." + name);
    }

    String fullName(Id id) {
        return id.kind() == Kind.GAUGE ? gauge(id.name()) : counter(id.name());
    }

    /** Whether a filter allows exactly this counter or distribution. */
    boolean requests(String name) {
        return filters.contains("+" + counter(name));
    }

    boolean allows(String fullName) {
        String best = "";
        boolean allowed = allowByDefault;
        for (String filter : filters) {
            if (filter.length() > 1 && filter.length() > best.length() && fullName.startsWith(filter.substring(1))) {
                best = filter;
                allowed = filter.charAt(0) == '+';
            }
        }
        return allowed;
    }
}
