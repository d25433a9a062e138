package dev.praetor.server.endpoint.query;

import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.template.QueryTemplate;
import dev.praetor.model.query.template.TemplateException;
import dev.praetor.server.endpoint.Uuids;
import dev.praetor.server.route.RpcException;
import dev.praetor.state.query.FindPreparedQuery;
import dev.praetor.state.table.StateReader;

/** Finds the query that an ID or a name means, templates filled in (semantics.md row 9.4). Any thread. */
public final class Resolution {

    /** What Consul says when there is none. */
    public static final String NOT_FOUND = "Query not found";

    /** Fails with a {@link TemplateException} when one is malformed, as one from a Consul's archive could be. */
    private final MadeOfQueries<QueryTemplate> templates =
            new MadeOfQueries<>(QueryTemplate::compile, QueryTemplate::estimatedBytes);

    /**
     * The query to execute or to explain.
     *
     * @param segment of the network in which the agent is that asks
     * @throws RpcException when there is none, or its template has no value for the name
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
            throw new RpcException(NOT_FOUND);
        }
        if (!query.isTemplate()) {
            return query;
        }
        try {
            return templates.of(query).render(idOrName, segment);
        } catch (TemplateException invalid) {
            throw new RpcException(invalid.text());
        }
    }
}
