package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import org.jspecify.annotations.Nullable;

/** The row of one key, null when there is none. */
public record GetKey(Scope scope, Bytes key) implements KeyQuery<@Nullable DirEntry> {

    /** Reads the local scope. */
    public GetKey(Bytes key) {
        this(Scope.LOCAL, key);
    }

    @Override
    public Indexed<@Nullable DirEntry> run(StateSnapshot snapshot) {
        DirEntry entry = KeyReads.get(snapshot, scope, key);
        if (entry == null) {
            return snapshot.absent(KeyIndexes.absent(snapshot, scope, key));
        }
        return snapshot.indexed(entry.raftIndex().modifyIndex(), entry);
    }

    @Override
    public @Unsigned long ownIndex(StateReader state) {
        DirEntry entry = KeyReads.get(state, scope, key);
        return entry == null ? 0 : entry.raftIndex().modifyIndex();
    }

    @Override
    public Interest interest() {
        return new Interest.Key(scope, key);
    }
}
