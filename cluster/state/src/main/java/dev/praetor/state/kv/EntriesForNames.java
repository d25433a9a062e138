package dev.praetor.state.kv;

import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.StateReader;
import java.util.List;

/** Lists entries for a caller that uses only their keys, so a past read need not rebuild their values. */
public record EntriesForNames(ListEntries entries) implements KeyQuery<List<DirEntry>> {

    @Override
    public Indexed<List<DirEntry>> run(StateSnapshot snapshot) {
        return entries.run(snapshot);
    }

    @Override
    public @Unsigned long ownIndex(StateReader state) {
        return entries.ownIndex(state);
    }

    @Override
    public Interest interest() {
        return entries.interest();
    }
}
