package dev.praetor.state.config;

import dev.praetor.model.intention.Intention;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.table.Interest;
import java.util.List;

/** Lists all intentions in precedence order. */
public record ListIntentions() implements EntryQuery<List<Intention>> {

    @Override
    public Indexed<List<Intention>> run(StateSnapshot snapshot) {
        return snapshot.indexed(sharedIndex(snapshot), FindIntentions.all(snapshot));
    }

    @Override
    public Interest interest() {
        return FindIntentions.ALL_ENTRIES;
    }
}
