package dev.praetor.server.endpoint;

import dev.praetor.model.request.ServiceSpecificRequest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The filters of a service instance query. Equivalent requests produce equal filters.
 *
 * @param tags the required tags, normalized by {@link Filters#normalizeTags}
 * @param nodeMeta the required node metadata
 */
public record ServiceFilter(List<String> tags, Map<String, String> nodeMeta) {

    public static ServiceFilter of(ServiceSpecificRequest request) {
        return new ServiceFilter(tags(request), Filters.orEmpty(request.nodeMetaFilters()));
    }

    /** Agents before 1.3 send a single tag in a separate field. */
    private static List<String> tags(ServiceSpecificRequest request) {
        if (!request.tagFilter()) {
            return List.of();
        }
        List<String> serviceTags = request.serviceTags();
        if (serviceTags == null || serviceTags.isEmpty()) {
            return Filters.normalizeTags(List.of(request.serviceTag()));
        }
        return Filters.normalizeTags(serviceTags);
    }

    public boolean isEmpty() {
        return tags.isEmpty() && nodeMeta.isEmpty();
    }

    public boolean matches(@Nullable List<String> instanceTags, @Nullable Map<String, String> instanceNodeMeta) {
        return Filters.hasTags(instanceTags, tags) && Filters.hasMeta(instanceNodeMeta, nodeMeta);
    }
}
