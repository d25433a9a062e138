package dev.praetor.agent.config;

import dev.praetor.agent.discover.DiscoverSpec;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports settings that are accepted but not implemented, as listed in {@code unbuilt-settings.txt}, so that nobody
 * relies on them. Pure.
 */
final class UnimplementedSettings {

    private UnimplementedSettings() {}

    /** Returns one message per setting, in resource order. */
    static List<String> warnings(Settings settings) {
        List<String> lines = new ArrayList<>();
        for (String row : rows()) {
            String[] words = row.split(" ", 3);
            if (isRequested(settings, words[0], words[1])) {
                lines.add(words[0] + " has no effect: " + words[2]);
            }
        }
        for (String key : List.of("retry_join", "retry_join_wan", "primary_gateways")) {
            List<String> entries = settings.strings(key);
            for (int i = 0; i < entries.size(); i++) {
                String problem = DiscoverSpec.isSpec(entries.get(i)) ? DiscoverSpec.problem(entries.get(i)) : null;
                if (problem != null) {
                    lines.add(key + " entry " + (i + 1) + " has no effect: " + problem);
                }
            }
        }
        return lines;
    }

    private static boolean isRequested(Settings settings, String key, String condition) {
        Object value = settings.find(key);
        return switch (condition) {
            case "true" -> Boolean.TRUE.equals(value);
            case "false" -> Boolean.FALSE.equals(value);
            case "positive" -> value instanceof Number number && number.doubleValue() > 0;
            default -> isSet(value);
        };
    }

    /** Returns false for an empty string or list, and for an object that contains only empty values. */
    private static boolean isSet(@Nullable Object value) {
        return switch (value) {
            case null -> false;
            case String text -> !text.isEmpty();
            case List<?> list -> !list.isEmpty();
            case Map<?, ?> map -> map.values().stream().anyMatch(UnimplementedSettings::isSet);
            default -> true;
        };
    }

    private static List<String> rows() {
        try (InputStream in = UnimplementedSettings.class.getResourceAsStream("unbuilt-settings.txt")) {
            if (in == null) {
                throw new IllegalStateException("unbuilt-settings.txt is not packaged");
            }
            BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
            return reader.lines().filter(line -> !line.startsWith("#")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
