package dev.praetor.client.configuration;

import dev.praetor.client.json.JsonText;
import dev.praetor.client.keys.Entry;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds a JSON tree from the keys under a path. */
final class Settings {

    private Settings() {}

    /**
     * Returns the JSON value of the key at {@code place}, overlaid with the keys under it, where each slash starts a
     * nested object. Returns null if there are no such keys.
     *
     * @param entries sorted by key, so that parents precede their children
     */
    static @Nullable Object below(String place, List<Entry> entries) {
        Map<String, @Nullable Object> tree = new LinkedHashMap<>();
        boolean found = false;
        for (Entry entry : entries) {
            String text = new String(entry.value(), StandardCharsets.UTF_8);
            if (entry.key().equals(place)) {
                if (!(JsonText.read(text) instanceof Map<?, ?> members)) {
                    return text;
                }
                members.forEach((name, value) -> tree.put(String.valueOf(name), value));
                found = true;
            } else if (entry.key().startsWith(place + "/") && !entry.key().endsWith("/")) {
                put(tree, entry.key().substring(place.length() + 1).split("/", -1), text);
                found = true;
            }
        }
        return found ? tree : null;
    }

    private static void put(Map<String, @Nullable Object> tree, String[] path, String text) {
        Map<String, @Nullable Object> level = tree;
        for (int i = 0; i < path.length - 1; i++) {
            level = levelBelow(level, path[i]);
        }
        level.put(path[path.length - 1], text);
    }

    private static Map<String, @Nullable Object> levelBelow(Map<String, @Nullable Object> level, String name) {
        Map<String, @Nullable Object> below = new LinkedHashMap<>();
        Object known = level.get(name);
        Object opened = known instanceof String text && text.startsWith("{") ? JsonText.read(text) : known;
        if (opened instanceof Map<?, ?> members) {
            members.forEach((member, value) -> below.put(String.valueOf(member), value));
        }
        level.put(name, below);
        return below;
    }
}
