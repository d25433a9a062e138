package dev.praetor.server.endpoint.query;

import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.template.QueryTemplate;
import dev.praetor.model.query.template.TemplateException;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.endpoint.Uuids;
import dev.praetor.state.query.FindPreparedQuery;
import dev.praetor.state.table.StateReader;

/** Resolves an ID or name to a query, rendering its template (semantics.md row 9.4). Thread-safe. */
public final class QueryResolver {

    /** Consul's error for an unknown query. */
    public static final String NOT_FOUND = "Query not found";

    /** Throws {@link TemplateException} for a malformed template, which a Consul snapshot could contain. */
    private final PreparedQueryCache<QueryTemplate> templates =
            new PreparedQueryCache<>(QueryTemplate::compile, QueryTemplate::estimatedBytes);

    /**
     * Returns the query to execute or explain.
     *
     * @param segment the calling agent's network segment
     * @throws RpcException if there is no such query, or its template cannot be rendered for the name
     */
    PreparedQuery resolve(StateReader state, String idOrName, String segment) {
        if (idOrName.isEmpty()) {
            throw new RpcException("Missing Query ID");
        }
        PreparedQuery query = Uuids.isValid(idOrName) ? FindPreparedQuery.byId(state, idOrName) : null;
        if (query != null) {
            if (query.isTemplate()) {
                throw new RpcException("prepared query templates can only be resolved up by name, not by ID");
            }
            return query;
        }
        query = FindPreparedQuery.byName(state, idOrName);
        if (query == null) {
            throw new RpcException(ErrorCode.QUERY_NOT_FOUND, NOT_FOUND);
        }
        if (!query.isTemplate()) {
            return query;
        }
        try {
            return templates.of(query).render(idOrName, segment);
        } catch (TemplateException invalid) {
            throw new RpcException(invalid.message());
        }
    }
}
