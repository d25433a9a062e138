package dev.praetor.agent.local;

import dev.praetor.state.tree.ArtEditor;
import dev.praetor.state.tree.ArtTree;
import dev.praetor.state.tree.Cursor;
import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map keyed by ID, in UTF-8 byte order. Modified copies share structure with the original, so an update
 * costs about the same for ten entries as for ten thousand.
 */
final class IdMap<V> extends AbstractMap<String, V> {

    private static final byte[] ALL = {};

    private final ArtTree<Map.Entry<String, V>> entries;

    private IdMap(ArtTree<Map.Entry<String, V>> entries) {
        this.entries = entries;
    }

    static <V> IdMap<V> empty() {
        return new IdMap<>(ArtTree.empty());
    }

    /** Returns a copy with an entry added or replaced. */
    IdMap<V> with(String id, V value) {
        ArtEditor<Map.Entry<String, V>> editor = entries.edit();
        editor.put(key(id), Map.entry(id, value));
        return new IdMap<>(editor.freeze());
    }

    /** Returns a copy without an ID, or this map if the ID is absent. */
    IdMap<V> without(String id) {
        if (get(id) == null) {
            return this;
        }
        ArtEditor<Map.Entry<String, V>> editor = entries.edit();
        editor.remove(key(id));
        return new IdMap<>(editor.freeze());
    }

    private static byte[] key(String id) {
        return id.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public @Nullable V get(@Nullable Object id) {
        Map.Entry<String, V> found = id instanceof String text ? entries.get(key(text)) : null;
        return found == null ? null : found.getValue();
    }

    @Override
    public boolean containsKey(@Nullable Object id) {
        return get(id) != null;
    }

    @Override
    public int size() {
        return entries.size();
    }

    @Override
    public Set<Map.Entry<String, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<String, V>> iterator() {
                return new Entries<>(entries.prefix(ALL));
            }

            @Override
            public int size() {
                return entries.size();
            }
        };
    }

    private static final class Entries<V> implements Iterator<Map.Entry<String, V>> {
        private final Cursor<Map.Entry<String, V>> cursor;
        private boolean more;

        Entries(Cursor<Map.Entry<String, V>> cursor) {
            this.cursor = cursor;
            this.more = cursor.next();
        }

        @Override
        public boolean hasNext() {
            return more;
        }

        @Override
        public Map.Entry<String, V> next() {
            if (!more) {
                throw new NoSuchElementException();
            }
            Map.Entry<String, V> entry = cursor.value();
            more = cursor.next();
            return entry;
        }
    }
}
