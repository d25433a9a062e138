package dev.praetor.state.federation;

import dev.praetor.model.federation.FederationState;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import org.jspecify.annotations.Nullable;

/** Reads a federation state, or null. As in Consul, the index is that of the table. */
public record GetFederationState(String datacenter) implements Query<@Nullable FederationState> {

    @Override
    public Indexed<@Nullable FederationState> run(StateSnapshot snapshot) {
        TableVersion<FederationState> states = snapshot.table(FederationTables.STATES);
        FederationState state = states.rows().get(FederationTables.key(datacenter));
        if (state == null) {
            // Agents convert their datacenter's name to lowercase.
            state = states.rows().get(FederationTables.key(Names.lower(datacenter)));
        }
        return state == null ? snapshot.absent(states.lastChange()) : snapshot.indexed(states.lastChange(), state);
    }

    @Override
    public Interest interest() {
        return FederationTables.STATES.interest(Scope.LOCAL);
    }
}
