package dev.praetor.interop.fault.workload;

import dev.praetor.base.json.JsonTree;
import dev.praetor.interop.fault.check.Timeline.Change;
import dev.praetor.interop.fault.check.Timeline.Observed;
import dev.praetor.interop.fault.cluster.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads key lists and history records. */
final class TimelineJson {

    static final Comparator<Change> ORDER =
            Comparator.comparingLong(Change::index).thenComparing(Change::key);

    private TimelineJson() {}

    static @Nullable Object parse(String json) {
        return json.isBlank() ? null : JsonTree.parse(json.getBytes(StandardCharsets.UTF_8));
    }

    static @Nullable Object field(@Nullable Object object, String name) {
        return object == null ? null : ((Map<?, ?>) object).get(name);
    }

    static long index(Object object) {
        return Long.parseLong(String.valueOf(field(object, "Index")));
    }

    static Map<String, String> values(@Nullable Object entries) {
        Map<String, String> values = new TreeMap<>();
        if (entries instanceof List<?> list) {
            list.forEach(entry -> values.put((String) field(entry, "Key"), value(entry)));
        }
        return values;
    }

    static Observed observed(String source, String prefix, HttpResponse list) {
        return new Observed(source, prefix, list.number("x-consul-index"), values(parse(list.body())));
    }

    static List<Change> changes(String json) {
        return ((List<?>) parse(json))
                .stream()
                        .map(record -> new Change(
                                index(record),
                                (String) field(record, "Name"),
                                value(field(record, "Before")),
                                value(field(record, "After")),
                                (String) field(field(record, "Author"), "Cause")))
                        .sorted(ORDER)
                        .toList();
    }

    private static @Nullable String value(@Nullable Object entry) {
        return field(entry, "Value") instanceof String encoded
                ? new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8)
                : null;
    }
}
