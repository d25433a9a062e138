package dev.praetor.interop.golden;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Expresses a response as changes to the recorded one, in the format of {@code golden-differs.txt}. */
final class Patch {

    private static final String ABSENT = "<absent>";

    private Patch() {}

    /** Returns a JSON object with the path and actual value of everything that differs. */
    static String between(Map<String, @Nullable Object> recorded, Map<String, @Nullable Object> actual) {
        Map<String, @Nullable Object> changes = new TreeMap<>();
        collect("", recorded, actual, changes);
        return Json.write(changes);
    }

    private static void collect(
            String path, @Nullable Object recorded, @Nullable Object actual, Map<String, @Nullable Object> changes) {
        if (recorded instanceof Map<?, ?> before && actual instanceof Map<?, ?> after) {
            Stream.concat(before.keySet().stream(), after.keySet().stream())
                    .distinct()
                    .forEach(key -> collect(path + "." + key, field(before, key), field(after, key), changes));
        } else if (recorded instanceof List<?> before
                && actual instanceof List<?> after
                && before.size() == after.size()) {
            for (int i = 0; i < before.size(); i++) {
                collect(path + "." + i, before.get(i), after.get(i), changes);
            }
        } else if (!Objects.equals(recorded, actual)) {
            changes.put(path.substring(1), actual);
        }
    }

    private static @Nullable Object field(Map<?, ?> map, Object key) {
        return map.containsKey(key) ? map.get(key) : ABSENT;
    }
}
