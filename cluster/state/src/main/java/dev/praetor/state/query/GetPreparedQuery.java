package dev.praetor.state.query;

import dev.praetor.model.query.PreparedQuery;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import org.jspecify.annotations.Nullable;

/** Reads a prepared query by ID, or null. As in Consul, the index is that of the table. */
public record GetPreparedQuery(String id) implements Query<@Nullable PreparedQuery> {

    @Override
    public Indexed<@Nullable PreparedQuery> run(StateSnapshot snapshot) {
        TableVersion<PreparedQuery> queries = snapshot.table(QueryTables.QUERIES);
        PreparedQuery query = queries.rows().get(QueryTables.key(id));
        return query == null ? snapshot.absent(queries.lastChange()) : snapshot.indexed(queries.lastChange(), query);
    }

    @Override
    public Interest interest() {
        return QueryTables.QUERIES.interest(Scope.LOCAL);
    }
}
