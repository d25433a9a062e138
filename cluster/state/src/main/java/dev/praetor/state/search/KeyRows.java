package dev.praetor.state.search;

import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.search.SearchMatch;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.tree.OrderedTree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keys, by their whole path. */
record KeyRows(StateSnapshot state, SearchTerms terms, VisibleKeys visible) implements Rows<DirEntry> {

    @Override
    public OrderedTree<DirEntry> tree() {
        return state.table(KeyTables.KEYS).rows();
    }

    @Override
    public byte @Nullable [] visibleFrom(byte[] key, DirEntry entry) {
        return visible.from(key);
    }

    /** Reads only the row key, to avoid loading millions of entries from memory. */
    @Override
    public @Nullable MatchQuality matchQuality(byte[] key, DirEntry entry) {
        return terms.match(List.of(SearchField.key(key)));
    }

    @Override
    public SearchMatch match(DirEntry entry) {
        return new SearchMatch(SearchCategory.KEY.text(), entry.key().utf8(), "", "", "");
    }
}
