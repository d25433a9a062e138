package dev.praetor.state.federation;

import dev.praetor.model.federation.FederationState;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import java.util.List;

/** Lists all federation states, sorted by datacenter. */
public record ListFederationStates() implements Query<List<FederationState>> {

    @Override
    public Indexed<List<FederationState>> run(StateSnapshot snapshot) {
        TableVersion<FederationState> states = snapshot.table(FederationTables.STATES);
        return snapshot.indexed(
                states.lastChange(), states.rows().prefix(new byte[0]).toList());
    }

    @Override
    public Interest interest() {
        return FederationTables.STATES.interest(Scope.LOCAL);
    }
}
