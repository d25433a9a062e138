package dev.praetor.server.endpoint;

import dev.praetor.model.request.ServiceSpecificRequest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The filters of a service instance query. Equivalent requests produce equal filters.
 *
 * @param tags the required tags, normalized by {@link Filters#tags}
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
        List<String> several = request.serviceTags();
        if (several == null || several.isEmpty()) {
            return Filters.tags(List.of(request.serviceTag()));
        }
        return Filters.tags(several);
    }

    public boolean isEmpty() {
        return tags.isEmpty() && nodeMeta.isEmpty();
    }

    public boolean matches(@Nullable List<String> itsTags, @Nullable Map<String, String> itsNodeMeta) {
        return Filters.hasTags(itsTags, tags) && Filters.hasMeta(itsNodeMeta, nodeMeta);
    }
}
