package dev.praetor.state.kv;

import dev.praetor.model.kv.DirEntry;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import java.util.List;

/** Lists entries for a caller that uses only their keys, so a past read need not rebuild their values. */
public record EntriesForNames(ListEntries entries) implements Query<List<DirEntry>> {

    @Override
    public Indexed<List<DirEntry>> run(StateSnapshot snapshot) {
        return entries.run(snapshot);
    }

    @Override
    public Interest interest() {
        return entries.interest();
    }
}
