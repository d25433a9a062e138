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

    /** Returns whether a request is a service query. */
    static boolean isAboutServices(Object request) {
        return request instanceof ServiceSpecificRequest;
    }

    /**
     * Counts a completed service query.
     *
     * @param method the RPC method name
     */
    void answered(String method, Object request, Object result) {
        if (!(request instanceof ServiceSpecificRequest asked)) {
            return;
        }
        String family = family(method, asked.connect());
        if (family == null) {
            return;
        }
        Label service = new Label("service", asked.serviceName());
        metrics.increment(family + ".query", service);
        List<String> tags = asked.serviceTags();
        if (asked.tagFilter() && tags != null && !tags.isEmpty()) {
            Label[] labels = new Label[tags.size() + 1];
            Arrays.setAll(labels, i -> i == 0 ? service : new Label("tag", tags.get(i - 1)));
            metrics.increment(family + ".query-tags", labels);
        }
        if (isNothing(result)) {
            metrics.increment(family + ".not-found", service);
        }
    }

    private static @Nullable String family(String method, boolean connect) {
        return switch (method) {
            case "Catalog.ServiceNodes" -> connect ? "catalog.connect" : "catalog.service";
            case "Health.ServiceNodes" -> connect ? "health.connect" : "health.service";
            default -> null;
        };
    }

    private static boolean isNothing(Object result) {
        return switch (result) {
            case IndexedServiceNodes found -> isNothing(found.serviceNodes());
            case IndexedCheckServiceNodes found -> isNothing(found.nodes());
            default -> false;
        };
    }

    private static boolean isNothing(@Nullable List<?> found) {
        return found == null || found.isEmpty();
    }
}
