package dev.praetor.agent.config;

import dev.praetor.agent.config.key.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Walks the key table. */
final class KeyPaths {

    private static final KeyTable TABLE = KeyTable.load();

    private KeyPaths() {}

    /** Looks up a key by its dotted path from the root. Returns {@code null} if there is none. */
    static KeyTable.@Nullable Entry path(String path) {
        String section = "root";
        KeyTable.Entry key = null;
        for (String name : path.split("\\.", -1)) {
            key = TABLE.find(section, name);
            if (key == null) {
                return null;
            }
            section = key.section();
        }
        return key;
    }

    /**
     * Returns the dotted paths of all leaf keys below a section, without aliases. Lists and maps of objects get the
     * suffix {@code []}.
     */
    static List<String> paths(String section) {
        List<String> paths = new ArrayList<>();
        collect(section, "", new ArrayDeque<>(), paths);
        return paths;
    }

    private static void collect(String section, String prefix, Deque<String> outer, List<String> paths) {
        if (outer.contains(section)) {
            return;
        }
        outer.push(section);
        TABLE.names(section).stream().sorted().forEach(name -> {
            KeyTable.Entry key = Objects.requireNonNull(TABLE.find(section, name));
            if (!name.equals(key.name())) {
                return;
            }
            if (key.section().isEmpty()) {
                paths.add(prefix + name);
            } else {
                String list = key.kind() == Kind.OBJECT ? "." : "[].";
                collect(key.section(), prefix + name + list, outer, paths);
            }
        });
        outer.pop();
    }
}
