package dev.praetor.state.config;

import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionQueryExact;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import org.jspecify.annotations.Nullable;

/**
 * Reads an intention, or null.
 *
 * @param id empty to look up by names
 * @param names the source and destination; {@code null} to look up by ID
 */
public record GetIntention(String id, @Nullable IntentionQueryExact names) implements EntryQuery<@Nullable Intention> {

    @Override
    public Indexed<@Nullable Intention> run(StateSnapshot snapshot) {
        Intention found = names == null ? FindIntentions.byId(snapshot, id) : FindIntentions.between(snapshot, names);
        long index = sharedIndex(snapshot);
        return found == null ? snapshot.absent(index) : snapshot.indexed(index, found);
    }

    @Override
    public Interest interest() {
        return names == null ? FindIntentions.ALL_ENTRIES : FindIntentions.interest(names.destinationName());
    }
}
