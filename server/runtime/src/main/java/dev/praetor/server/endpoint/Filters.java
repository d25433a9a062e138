package dev.praetor.server.endpoint;

import dev.praetor.model.filter.Filter;
import dev.praetor.model.filter.FilterException;
import dev.praetor.model.filter.Selectors;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.RpcException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Filters shared by several RPC methods. */
public final class Filters {

    private Filters() {}

    /**
     * Returns the matching elements. If all match, returns the same list, so that the view shares the full result's
     * encoding.
     */
    public static <T> List<T> keep(List<T> values, Predicate<? super T> condition) {
        List<T> matching = null;
        for (int index = 0; index < values.size(); index++) {
            T value = values.get(index);
            if (condition.test(value)) {
                if (matching != null) {
                    matching.add(value);
                }
            } else if (matching == null) {
                matching = new ArrayList<>(values.subList(0, index));
            }
        }
        return matching == null ? values : List.copyOf(matching);
    }

    /**
     * Compiles a query's filter expression. An empty expression matches everything.
     *
     * @throws RpcException if the expression is invalid for these selectors
     */
    public static <T> Filter<T> expression(QueryOptions options, Selectors<T> selectors) {
        try {
            return Filter.compile(options.filter(), selectors);
        } catch (FilterException rejected) {
            throw new RpcException(FilterException.PREFIX + rejected.getMessage());
        }
    }

    /**
     * Whether the metadata contains all expected pairs. An empty value matches only an empty value (http-api.md 1.2).
     */
    public static boolean hasMeta(@Nullable Map<String, String> meta, Map<String, String> expected) {
        for (Map.Entry<String, String> pair : expected.entrySet()) {
            if (meta == null || !pair.getValue().equals(meta.get(pair.getKey()))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether all expected tags are present, ignoring case (http-api.md row 73). The expected tags come from {@link
     * #normalizeTags}.
     */
    public static boolean hasTags(@Nullable List<String> tags, List<String> expected) {
        for (String tag : expected) {
            if (tags == null || tags.stream().noneMatch(tag::equalsIgnoreCase)) {
                return false;
            }
        }
        return true;
    }

    /** Normalizes tags so that equivalent filters are equal. */
    public static List<String> normalizeTags(List<String> expected) {
        return expected.stream()
                .map(tag -> tag.toLowerCase(Locale.ROOT))
                .distinct()
                .sorted()
                .toList();
    }

    public static Map<String, String> orEmpty(@Nullable Map<String, String> pairs) {
        return pairs == null ? Map.of() : pairs;
    }
}
