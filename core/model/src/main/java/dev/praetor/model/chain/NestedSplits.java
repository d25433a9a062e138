package dev.praetor.model.chain;

import dev.praetor.model.config.chain.ServiceSplit;
import dev.praetor.model.config.chain.ServiceSplitBuilder;
import dev.praetor.model.config.entry.HTTPHeaderModifiers;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Merges a split with the splits of the splitter that it leads to. */
final class NestedSplits {

    private static final float PERCENT = 100;

    private NestedSplits() {}

    /** As in Consul, the split that sees the message last wins: the inner for requests, the outer for responses. */
    static DiscoverySplit merge(ServiceSplit outer, DiscoverySplit inner) {
        ServiceSplit definition = Objects.requireNonNull(inner.definition());
        float weight = outer.weight() * inner.weight() / PERCENT;
        return new DiscoverySplit(
                ServiceSplitBuilder.from(definition)
                        .requestHeaders(merge(outer.requestHeaders(), definition.requestHeaders()))
                        .responseHeaders(merge(definition.responseHeaders(), outer.responseHeaders()))
                        .build(),
                Math.round(weight * PERCENT) / PERCENT,
                inner.nextNode());
    }

    private static @Nullable HTTPHeaderModifiers merge(
            @Nullable HTTPHeaderModifiers first, @Nullable HTTPHeaderModifiers last) {
        if (first == null || last == null) {
            return first == null ? last : first;
        }
        return new HTTPHeaderModifiers(
                merge(first.add(), last.add()),
                merge(first.set(), last.set()),
                Stream.concat(Stream.ofNullable(first.remove()), Stream.ofNullable(last.remove()))
                        .flatMap(List::stream)
                        .distinct()
                        .toList());
    }

    private static @Nullable Map<String, String> merge(
            @Nullable Map<String, String> first, @Nullable Map<String, String> last) {
        if (first == null || last == null) {
            return first == null ? last : first;
        }
        Map<String, String> merged = new TreeMap<>(first);
        merged.putAll(last);
        return Collections.unmodifiableMap(merged);
    }
}
