package dev.praetor.model.query;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * The query that a name resolves to.
 *
 * @param query rendered for that name if it is a template
 */
@GoStruct("PreparedQueryExplainResponse")
public record PreparedQueryExplainResponse(
        PreparedQuery query, @Inline QueryMeta meta) {}
