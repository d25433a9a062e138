package dev.praetor.server.endpoint.query;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.ViewRule;
import java.util.ArrayList;
import java.util.List;

/**
 * The ACL filter for prepared queries. A token with {@code acl:write} sees all queries. Others see the named queries
 * that they can read, with tokens redacted.
 */
record QueryAclFilter(Authorizer authorizer) implements ViewRule<List<PreparedQuery>, QueryAclFilter.Result> {

    /**
     * The filtered queries.
     *
     * @param filtered whether a named query was filtered out
     */
    record Result(List<PreparedQuery> queries, boolean filtered) {}

    @Override
    public Result apply(List<PreparedQuery> queries) {
        if (canReadAll()) {
            return new Result(queries, false);
        }
        List<PreparedQuery> readable = Filters.keep(queries, this::mayRead);
        boolean anyHidden = queries.stream().anyMatch(query -> query.isNamed() && !mayRead(query));
        List<PreparedQuery> redacted = new ArrayList<>(readable);
        redacted.replaceAll(this::withoutToken);
        return new Result(List.copyOf(redacted), anyHidden);
    }

    private boolean canReadAll() {
        return authorizer.allows(Resource.ACL, Access.WRITE, "");
    }

    /** Whether the caller can see the query without knowing its ID. */
    boolean mayRead(PreparedQuery query) {
        return canReadAll() || query.isNamed() && authorizer.allows(Resource.QUERY, Access.READ, query.name());
    }

    /** Returns the query with its token redacted, unless the caller may see it. */
    PreparedQuery withoutToken(PreparedQuery query) {
        return query.token().isEmpty() || canReadAll()
                ? query
                : PreparedQueryBuilder.from(query)
                        .token(QueryRules.HIDDEN_TOKEN)
                        .build();
    }
}
