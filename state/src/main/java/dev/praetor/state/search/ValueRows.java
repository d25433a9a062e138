package dev.praetor.state.search;

import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.search.SearchMatch;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.tree.OrderedTree;
import org.jspecify.annotations.Nullable;

/** Values that are UTF-8. */
record ValueRows(StateSnapshot state, SearchText text, VisibleKeys visible) implements Rows<DirEntry> {

    private static final byte[] NONE = {};

    @Override
    public OrderedTree<DirEntry> tree() {
        return state.table(KeyTables.KEYS).rows();
    }

    @Override
    public byte @Nullable [] visibleFrom(byte[] key, DirEntry entry) {
        return visible.from(key);
    }

    private static byte[] value(DirEntry entry) {
        return entry.value() == null ? NONE : entry.value().array();
    }

    @Override
    public int valueBytes(DirEntry entry) {
        return value(entry).length;
    }

    @Override
    public @Nullable MatchQuality fit(byte[] key, DirEntry entry) {
        byte[] value = value(entry);
        int place = text.find(value, 0);
        return place >= 0 && Excerpt.isText(value) ? text.fit(value, 0, place) : null;
    }

    @Override
    public SearchMatch match(DirEntry entry) {
        byte[] value = value(entry);
        return new SearchMatch(
                SearchCategory.VALUE.text(), entry.key().utf8(), "", "", Excerpt.of(value, text.find(value, 0)));
    }
}
