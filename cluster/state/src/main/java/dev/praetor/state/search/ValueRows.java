package dev.praetor.state.search;

import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.search.SearchMatch;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.tree.OrderedTree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Values that are UTF-8. With several words, some may be in the key instead. */
record ValueRows(StateSnapshot state, SearchTerms terms, VisibleKeys visible) implements Rows<DirEntry> {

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
    public @Nullable MatchQuality matchQuality(byte[] key, DirEntry entry) {
        byte[] value = value(entry);
        MatchQuality quality = terms.match(List.of(SearchField.value(value)), List.of(SearchField.key(key)));
        return quality != null && Excerpt.isText(value) ? quality : null;
    }

    @Override
    public SearchMatch match(DirEntry entry) {
        byte[] value = value(entry);
        String key = entry.key().utf8();
        String excerpt = SecretValues.looksSecret(key, value) ? "" : Excerpt.of(value, terms.find(value));
        return new SearchMatch(SearchCategory.VALUE.text(), key, "", "", excerpt);
    }
}
