package dev.praetor.server.endpoint.query;

import dev.praetor.model.query.PreparedQuery;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.endpoint.TableIds;
import dev.praetor.state.query.FindPreparedQuery;
import dev.praetor.state.query.QueryTables;
import dev.praetor.state.table.StateReader;
import org.jspecify.annotations.Nullable;

/** Looks up queries by client-supplied ID. */
final class QueryIds {

    private QueryIds() {}

    /**
     * Returns the query with an ID, or {@code null}.
     *
     * @throws RpcException with Consul's index error if the ID is malformed
     */
    static @Nullable PreparedQuery find(StateReader state, String id) {
        requireId(id);
        return FindPreparedQuery.byId(state, id);
    }

    /**
     * Returns the ID of the query with exactly this name, in any letter case. A valid ID, or a name that no query has,
     * is returned unchanged.
     */
    static String resolve(StateReader state, String idOrName) {
        if (TableIds.validationError(idOrName) == null) {
            return idOrName;
        }
        PreparedQuery named = state.table(QueryTables.QUERIES)
                .rows(QueryTables.QUERIES_BY_NAME)
                .get(QueryTables.key(idOrName));
        return named == null ? idOrName : named.id();
    }

    /** @throws RpcException as {@link #find} does */
    static void requireId(String id) {
        String error = TableIds.validationError(id);
        if (error != null) {
            throw new RpcException("failed prepared query lookup: " + error);
        }
    }
}
