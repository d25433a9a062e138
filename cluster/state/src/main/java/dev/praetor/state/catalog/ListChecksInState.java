package dev.praetor.state.catalog;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import java.util.List;
import java.util.Map;

/** Lists the checks with a status, or {@code any}, sorted by node and ID and filtered by node metadata. */
public record ListChecksInState(Scope scope, String state, Map<String, String> nodeMeta)
        implements Query<List<HealthCheck>> {

    private static final String ANY = "any";

    public ListChecksInState {
        state = Names.lower(state);
        nodeMeta = Map.copyOf(nodeMeta);
    }

    /** Reads the local scope. */
    public ListChecksInState(String state, Map<String, String> nodeMeta) {
        this(Scope.LOCAL, state, nodeMeta);
    }

    @Override
    public Indexed<List<HealthCheck>> run(StateSnapshot snapshot) {
        return ChecksOnNodes.filter(snapshot, scope, unfiltered(snapshot), nodeMeta);
    }

    private Indexed<List<HealthCheck>> unfiltered(StateSnapshot snapshot) {
        TableVersion<HealthCheck> checks = snapshot.table(CatalogTables.CHECKS);
        if (state.equals(ANY)) {
            return snapshot.indexed(
                    checks.lastChange(scope),
                    checks.rows().prefix(scope.prefix()).toList());
        }
        List<HealthCheck> matching = checks.rows(CatalogTables.CHECKS_BY_STATUS)
                .prefix(new KeyBuilder(scope).text(state).build())
                .toList();
        return snapshot.indexed(Marks.index(snapshot, scope, MarkKind.STATUS, state), matching);
    }

    @Override
    public Interest interest() {
        Interest checks =
                state.equals(ANY) ? CatalogTables.CHECKS.interest(scope) : MarkKind.STATUS.interest(scope, state);
        return ChecksOnNodes.interest(scope, checks, nodeMeta);
    }
}
