package dev.praetor.client.configuration;

import dev.praetor.client.json.Composite;
import dev.praetor.client.json.JsonException;
import dev.praetor.client.json.Update;
import dev.praetor.client.keys.Entry;
import dev.praetor.client.keys.Operation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Plans the writes that change a setting in the keys and documents that hold it. Not thread-safe. */
final class SettingWriter {

    private final SortedMap<String, Entry> stored = new TreeMap<>();
    private final SortedMap<String, Entry> planned;

    private SettingWriter(List<Entry> entries) {
        entries.forEach(entry -> stored.put(entry.key(), entry));
        planned = new TreeMap<>(stored);
    }

    /**
     * Returns check-and-set operations; none if the setting already has the value.
     *
     * @throws JsonException if a document on the path is invalid, or a parent is not an object
     */
    static List<Operation> plan(Settings setting, Update update, List<Entry> entries) {
        SettingWriter writer = new SettingWriter(entries.stream()
                .filter(entry -> setting.isAffectedBy(entry.key()))
                .toList());
        writer.set(setting.asStored(entries), update);
        return writer.operations();
    }

    private List<Operation> operations() {
        List<Operation> operations = new ArrayList<>();
        planned.forEach((key, entry) -> {
            Entry before = stored.get(key);
            if (before == null || !Arrays.equals(before.value(), entry.value())) {
                operations.add(Operation.replace(entry));
            }
        });
        stored.forEach((key, entry) -> {
            if (!planned.containsKey(key)) {
                operations.add(Operation.delete(entry));
            }
        });
        return operations;
    }

    private void set(Settings setting, Update update) {
        // '0' follows '/'.
        Map<String, Entry> below = planned.subMap(setting.key() + "/", setting.key() + "0");
        if (update.tree() == null) {
            below.clear();
            planned.remove(setting.key());
            // Each removal may uncover the same field in a higher document.
            for (int depth = 1; depth < setting.path().size(); depth++) {
                Entry document = planned.get(setting.parent(depth).key());
                if (document != null && setting.tree(List.of(document)) != null) {
                    write(setting, depth, Update.REMOVAL);
                }
            }
        } else if (setting.path().isEmpty() || !below.isEmpty()) {
            setFields(setting, update);
        } else {
            write(setting, holderDepth(setting), update);
        }
    }

    private void setFields(Settings setting, Update update) {
        if (!(update.tree() instanceof Map)) {
            throw new JsonException("only a record or map can replace the keys below it");
        }
        Set<?> remaining = new LinkedHashSet<>(
                Settings.members(setting.tree(List.copyOf(planned.values()))).keySet());
        update.fields().forEach((name, field) -> {
            if (name.isEmpty() || name.contains("/")) {
                throw new JsonException("the map key \"" + name + "\" cannot be a path segment");
            }
            String storedName = Objects.requireNonNullElse(update.storedName(remaining, name), name);
            remaining.remove(storedName);
            set(setting.child(storedName), field);
        });
        if (!update.partial()) {
            remaining.forEach(name -> set(setting.child(name.toString()), Update.REMOVAL));
        }
    }

    /** Returns the path length of the setting's own key, or if there is none, of the nearest document above it. */
    private int holderDepth(Settings setting) {
        int own = setting.path().size();
        for (int depth = own - 1; depth > 0 && !planned.containsKey(setting.key()); depth--) {
            Entry document = planned.get(setting.parent(depth).key());
            if (document != null && document.value().length > 0) {
                requireObjects(setting, depth, document);
                return depth;
            }
        }
        return own;
    }

    private static void requireObjects(Settings setting, int from, Entry document) {
        for (int depth = from; depth < setting.path().size(); depth++) {
            Object parent = setting.parent(depth).tree(List.of(document));
            if (parent != null && !(Composite.opened(parent, "") instanceof Map)) {
                throw new JsonException(setting.parent(depth).key() + " is not an object");
            }
        }
    }

    private void write(Settings setting, int depth, Update update) {
        Update nested = update;
        for (int i = setting.path().size() - 1; i >= depth; i--) {
            nested = nested.inField(setting.path().get(i));
        }
        String key = setting.parent(depth).key();
        Entry entry = planned.getOrDefault(key, Entry.expecting(key, new byte[0], 0));
        planned.put(key, entry.withValue(SettingText.write(entry.text(), nested).getBytes(StandardCharsets.UTF_8)));
    }
}
