package dev.praetor.server.clustersettings;

import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes a snapshot schedule that has recipients. Pure. */
final class EncryptedSchedule {

    private EncryptedSchedule() {}

    static boolean matches(String name, @Nullable String value) {
        return name.equals(SettingsState.SCHEDULE) && lists(value).findAny().isPresent();
    }

    /** Returns the sorted keys of a schedule. */
    static List<String> recipients(@Nullable String schedule) {
        return lists(schedule)
                .<Object>flatMap(list -> list instanceof List<?> keys ? keys.stream() : Stream.of(list))
                .map(key -> String.valueOf(key).strip())
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<?> lists(@Nullable String schedule) {
        if (schedule == null) {
            return Stream.empty();
        }
        try {
            return fields(JsonTree.parse(schedule.getBytes(StandardCharsets.UTF_8)), "snapshot")
                    .flatMap(snapshot -> fields(snapshot, "recipients"));
        } catch (JsonSyntaxException digest) {
            return Stream.empty();
        }
    }

    /** As in files, names ignore case. */
    private static Stream<?> fields(@Nullable Object block, String name) {
        return block instanceof Map<?, ?> map
                ? map.entrySet().stream()
                        .filter(field -> name.equalsIgnoreCase(String.valueOf(field.getKey())))
                        .map(Map.Entry::getValue)
                : Stream.empty();
    }
}
