package dev.praetor.agent.telemetry;

import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.metrics.NamedMetrics;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedServiceNodes;
import dev.praetor.model.request.ServiceSpecificRequest;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts service queries and misses, such as {@code catalog.service.*} and {@code health.connect.*} (metrics.md section
 * 2). Thread-safe.
 */
final class CatalogTelemetry {

    private final NamedMetrics metrics;

    CatalogTelemetry(Metrics metrics) {
        this.metrics = metrics.named();
    }

    /**
     * Counts a completed service query.
     *
     * @param prefix the first part of the metric names, such as {@code health}
     */
    void count(String prefix, ServiceSpecificRequest request, Object result) {
        String family = prefix + (request.connect() ? ".connect" : ".service");
        Label service = new Label("service", request.serviceName());
        metrics.increment(family + ".query", service);
        List<String> tags = request.serviceTags();
        if (request.tagFilter() && tags != null && !tags.isEmpty()) {
            Label[] labels = new Label[tags.size() + 1];
            Arrays.setAll(labels, i -> i == 0 ? service : new Label("tag", tags.get(i - 1)));
            metrics.increment(family + ".query-tags", labels);
        }
        if (isEmpty(result)) {
            metrics.increment(family + ".not-found", service);
        }
    }

    private static boolean isEmpty(Object result) {
        return switch (result) {
            case IndexedServiceNodes found -> isEmpty(found.serviceNodes());
            case IndexedCheckServiceNodes found -> isEmpty(found.nodes());
            default -> false;
        };
    }

    private static boolean isEmpty(@Nullable List<?> found) {
        return found == null || found.isEmpty();
    }
}
