package dev.praetor.state.query;

import dev.praetor.model.query.PreparedQuery;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import java.util.List;

/** All prepared queries, by ID. */
public record ListPreparedQueries() implements Query<List<PreparedQuery>> {

    @Override
    public Indexed<List<PreparedQuery>> run(StateSnapshot snapshot) {
        TableVersion<PreparedQuery> queries = snapshot.table(QueryTables.QUERIES);
        return snapshot.indexed(
                queries.lastChange(), queries.rows().prefix(new byte[0]).toList());
    }

    @Override
    public Interest interest() {
        return QueryTables.QUERIES.interest(Scope.LOCAL);
    }
}
