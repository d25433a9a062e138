package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import java.util.List;

/**
 * Lists the entries under a prefix, in byte order.
 *
 * @param watched the prefix or a parent of it; see {@link KeyReads#watchedPrefix}
 */
public record ListEntries(Scope scope, Bytes prefix, Bytes watched) implements KeyQuery<List<DirEntry>> {

    /** Reads the local scope. */
    public ListEntries(Bytes prefix, Bytes watched) {
        this(Scope.LOCAL, prefix, watched);
    }

    /** Chooses the watched prefix from the current state. */
    public static ListEntries in(StateReader state, Bytes prefix) {
        return new ListEntries(prefix, KeyReads.watchedPrefix(state, prefix));
    }

    @Override
    public Indexed<List<DirEntry>> run(StateSnapshot snapshot) {
        List<DirEntry> entries = KeyReads.list(snapshot, scope, prefix);
        return snapshot.indexed(KeyIndexes.list(snapshot, scope, prefix, watched, entries.isEmpty()), entries);
    }

    @Override
    public @Unsigned long ownIndex(StateReader state) {
        return KeyIndexes.own(state, scope, prefix);
    }

    @Override
    public Interest interest() {
        return new Interest.Prefix(scope, watched);
    }
}
