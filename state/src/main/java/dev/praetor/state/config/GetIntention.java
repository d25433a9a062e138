package dev.praetor.state.config;

import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionQueryExact;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Interest;
import dev.praetor.state.interest.Query;
import org.jspecify.annotations.Nullable;

/**
 * Reads an intention, or null.
 *
 * @param id empty to look up by names
 * @param names the source and destination; {@code null} to look up by ID
 */
public record GetIntention(String id, @Nullable IntentionQueryExact names) implements Query<@Nullable Intention> {

    @Override
    public Indexed<@Nullable Intention> run(StateSnapshot snapshot) {
        Intention found = names == null ? FindIntentions.byId(snapshot, id) : FindIntentions.between(snapshot, names);
        long index = snapshot.table(ConfigTables.ENTRIES).lastChange();
        return found == null ? snapshot.absent(index) : snapshot.indexed(index, found);
    }

    @Override
    public Interest interest() {
        return new Interest.Table(ConfigTables.ENTRIES.name());
    }
}
