package dev.praetor.state.join;

import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.ClusterTrust;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.Optional;

/** The CAs that agents must trust; empty if the CA has never been rotated. */
public record GetClusterTrust() implements Query<Optional<ClusterTrust>> {
    @Override
    public Indexed<Optional<ClusterTrust>> run(StateSnapshot snapshot) {
        return snapshot.indexed(
                snapshot.table(RotationTables.ROTATION).lastChange(),
                Optional.ofNullable(RotationTables.rotation(snapshot)).map(CaRotation::trust));
    }

    @Override
    public Interest interest() {
        return RotationTables.ROTATION.interest(Scope.LOCAL);
    }
}
