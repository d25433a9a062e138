package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All valid config keys, by block: the declared settings and the fields of definitions. Immutable. */
final class KeyTable {

    /**
     * A key in a section.
     *
     * @param name the current name
     * @param section the section that defines its nested keys, or empty
     */
    record Entry(String name, Kind kind, String section) {}

    private static final KeyTable ALL = read();

    private final Map<String, Map<String, Entry>> sections = new HashMap<>();

    private KeyTable() {}

    /** Returns the shared table. */
    static KeyTable load() {
        return ALL;
    }

    private static KeyTable read() {
        KeyTable table = new KeyTable();
        for (List<Key<?>> keys : List.of(AllKeys.current(), AllKeys.renamed())) {
            for (Key<?> key : keys) {
                table.declare(key);
            }
        }
        Map<String, Entry> section = new HashMap<>();
        for (String line : DefinitionKeys.TABLE.split("\n", -1)) {
            if (line.startsWith("[")) {
                section = table.section(line.substring(1, line.length() - 1));
            } else if (!line.isEmpty()) {
                table.add(section, line);
            }
        }
        return table;
    }

    /** Adds a setting and its enclosing blocks. A block's section is named by its path. */
    private void declare(Key<?> key) {
        String path = key.name().replace("[]", "");
        Map<String, Entry> section = section("root");
        int start = 0;
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', start)) {
            Entry block = new Entry(path.substring(start, dot), Kind.OBJECT, path.substring(0, dot));
            section.putIfAbsent(block.name(), block);
            section = section(block.section());
            start = dot + 1;
        }
        String nested = switch (key.kind()) {
            case OBJECT, OBJECTS, OBJECT_MAP -> path;
            default -> "";
        };
        if (key.singular() != null) {
            nested = key.singular();
            section.put(nested, new Entry(nested, Kind.OBJECT, nested));
        }
        Entry entry = new Entry(path.substring(start), key.kind(), nested);
        section.put(entry.name(), entry);
        if (key.alias() != null) {
            section.put(key.alias(), entry);
        }
    }

    private Map<String, Entry> section(String name) {
        return sections.computeIfAbsent(name, _ -> new HashMap<>());
    }

    private void add(Map<String, Entry> section, String line) {
        String[] words = line.split(" ", -1);
        section.put(
                words[0], words.length == 3 ? Objects.requireNonNull(section.get(words[2])) : key(words[0], words[1]));
    }

    private static Entry key(String name, String kind) {
        if (kind.startsWith("{")) {
            int end = kind.indexOf('}');
            String section = kind.substring(1, end);
            return switch (kind.substring(end + 1)) {
                case "[]" -> new Entry(name, Kind.OBJECTS, section);
                case "{}" -> new Entry(name, Kind.OBJECT_MAP, section);
                default -> new Entry(name, Kind.OBJECT, section);
            };
        }

        return new Entry(name, Kind.valueOf(kind.toUpperCase(Locale.ROOT)), "");
    }

    /** Looks up a key, ignoring case. Returns {@code null} if the section has no such key. */
    @Nullable
    Entry find(String section, String name) {
        Map<String, Entry> keys = sections.get(section);
        return keys == null ? null : keys.get(name.toLowerCase(Locale.ROOT));
    }

    /** The names of a section's keys. */
    Set<String> names(String section) {
        return sections.getOrDefault(section, Map.of()).keySet();
    }
}
