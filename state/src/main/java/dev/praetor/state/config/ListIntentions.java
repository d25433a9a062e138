package dev.praetor.state.config;

import dev.praetor.model.intention.Intention;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Interest;
import dev.praetor.state.interest.Query;
import java.util.List;

/** Lists all intentions in precedence order. */
public record ListIntentions() implements Query<List<Intention>> {

    @Override
    public Indexed<List<Intention>> run(StateSnapshot snapshot) {
        return snapshot.indexed(snapshot.table(ConfigTables.ENTRIES).lastChange(), FindIntentions.all(snapshot));
    }

    @Override
    public Interest interest() {
        return new Interest.Table(ConfigTables.ENTRIES.name());
    }
}
