package dev.praetor.client.services;

import dev.praetor.client.Instance;
import dev.praetor.client.http.AgentResponse;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Parses the instances in a service health response. */
final class InstanceParser {

    /** A fixed order, so that a reordered response does not count as a change. */
    private static final Comparator<Instance> ORDER = Comparator.comparing(Instance::host)
            .thenComparingInt(Instance::port)
            .thenComparing(Instance::id);

    private InstanceParser() {}

    static List<Instance> instances(AgentResponse answer) {
        List<Instance> all = new ArrayList<>();
        answer.list().forEach(entry -> all.add(instance(entry)));
        all.sort(ORDER);
        return List.copyOf(all);
    }

    private static Instance instance(@Nullable Object entry) {
        Map<?, ?> service = map(map(entry).get("Service"));
        String own = text(service.get("Address"));
        String host = own.isEmpty() ? text(map(map(entry).get("Node")).get("Address")) : own;
        return new Instance(
                text(service.get("ID")),
                host,
                number(service.get("Port")),
                texts(service.get("Tags")),
                textsByKey(service.get("Meta")),
                Math.max(1, number(map(service.get("Weights")).get("Passing"))));
    }

    private static Map<?, ?> map(@Nullable Object tree) {
        return tree instanceof Map<?, ?> map ? map : Map.of();
    }

    private static String text(@Nullable Object tree) {
        return tree instanceof String text ? text : "";
    }

    private static int number(@Nullable Object tree) {
        return tree instanceof BigDecimal number ? number.intValue() : 0;
    }

    private static Set<String> texts(@Nullable Object tree) {
        Set<String> texts = new LinkedHashSet<>();
        if (tree instanceof List<?> list) {
            list.forEach(each -> texts.add(text(each)));
        }
        return texts;
    }

    private static Map<String, String> textsByKey(@Nullable Object tree) {
        Map<String, String> texts = new TreeMap<>();
        map(tree).forEach((key, value) -> texts.put(String.valueOf(key), text(value)));
        return texts;
    }
}
