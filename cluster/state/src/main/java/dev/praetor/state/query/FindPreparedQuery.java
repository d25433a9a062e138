package dev.praetor.state.query;

import dev.praetor.model.query.PreparedQuery;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.TableReader;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Resolves an ID or name to a prepared query (semantics.md row 9.4). */
public final class FindPreparedQuery {

    private FindPreparedQuery() {}

    /** The query with an ID. */
    public static @Nullable PreparedQuery byId(StateReader state, String id) {
        return state.table(QueryTables.QUERIES).rows().get(QueryTables.key(id));
    }

    /** Returns the query with this name, or else the template with the longest matching prefix. */
    public static @Nullable PreparedQuery byName(StateReader state, String name) {
        TableReader<PreparedQuery> table = state.table(QueryTables.QUERIES);
        PreparedQuery named = table.rows(QueryTables.QUERIES_BY_NAME).get(QueryTables.key(name));
        if (named != null) {
            return named;
        }
        AtomicReference<@Nullable PreparedQuery> longest = new AtomicReference<>();
        table.rows(QueryTables.TEMPLATES).forEachPrefixOf(QueryTables.prefixKey(name), longest::set);
        return longest.get();
    }
}
