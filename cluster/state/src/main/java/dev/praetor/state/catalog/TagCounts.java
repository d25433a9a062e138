package dev.praetor.state.catalog;

import dev.praetor.state.table.HeapSize;
import dev.praetor.state.tree.ArtEditor;
import dev.praetor.state.tree.ArtTree;
import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How many instances of a service carry each tag, sorted by tag. Versions share their structure, so a change costs time
 * and memory in proportion to the tags of one instance, not to those of all instances. Immutable.
 */
public final class TagCounts extends AbstractMap<String, Integer> implements HeapSize.Tracked {

    public static final TagCounts EMPTY = new TagCounts(ArtTree.empty(), 0);

    private final ArtTree<Entry<String, Integer>> counts;
    private final long heapBytes;

    private TagCounts(ArtTree<Entry<String, Integer>> counts, long heapBytes) {
        this.counts = counts;
        this.heapBytes = heapBytes;
    }

    static TagCounts of(Map<String, Integer> counts) {
        ArtEditor<Entry<String, Integer>> editor = EMPTY.counts.edit();
        counts.forEach((tag, count) -> editor.put(key(tag), Map.entry(tag, count)));
        return new TagCounts(
                editor.freeze(),
                counts.keySet().stream().mapToLong(TagCounts::entryBytes).sum());
    }

    /** Returns a version in which {@code delta} is added to the count of each tag. Tags that reach zero are dropped. */
    public TagCounts plus(List<String> tags, int delta) {
        if (tags.isEmpty()) {
            return this;
        }
        ArtEditor<Entry<String, Integer>> editor = counts.edit();
        long bytes = heapBytes;
        for (String tag : tags) {
            byte[] key = key(tag);
            Entry<String, Integer> existing = editor.get(key);
            int count = delta + (existing == null ? 0 : existing.getValue());
            bytes += (count == 0 ? 0 : entryBytes(tag)) - (existing == null ? 0 : entryBytes(tag));
            if (count == 0) {
                editor.remove(key);
            } else {
                editor.put(key, Map.entry(tag, count));
            }
        }
        return new TagCounts(editor.freeze(), bytes);
    }

    @Override
    public long heapBytes() {
        return heapBytes;
    }

    private static long entryBytes(String tag) {
        return HeapSize.TREE_ENTRY + 2L * tag.length() + HeapSize.of(Map.entry(tag, 0)) + HeapSize.of(tag);
    }

    /** UTF-16 sorts as {@link String#compareTo} does. */
    private static byte[] key(String tag) {
        return tag.getBytes(StandardCharsets.UTF_16BE);
    }

    @Override
    public Set<Entry<String, Integer>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<String, Integer>> iterator() {
                return Collections.unmodifiableList(counts.prefix(new byte[0]).toList())
                        .iterator();
            }

            @Override
            public int size() {
                return counts.size();
            }
        };
    }
}
