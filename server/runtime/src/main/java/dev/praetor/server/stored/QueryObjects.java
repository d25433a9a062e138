package dev.praetor.server.stored;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.QueryFailoverOptions;
import dev.praetor.model.query.template.QueryTemplate;
import dev.praetor.model.query.template.TemplateException;
import dev.praetor.server.endpoint.query.FailoverPlan;

/** Checks prepared queries. Pure. */
final class QueryObjects {
    private static final String FIX = "Change the query with PUT /v1/query/ID";

    private QueryObjects() {}

    static void query(PreparedQuery query, Problems problems) {
        // The ID is a secret: it is enough to execute the query.
        String subject = query.name().isEmpty()
                ? "the prepared query with CreateIndex " + query.raftIndex().createIndex()
                : Problems.subject("prepared query", query.name());
        if (query.isTemplate()) {
            try {
                QueryTemplate.compile(query);
            } catch (TemplateException invalid) {
                // Consul compiles a template whenever it stores or restores it.
                problems.block(subject, invalid.message(), FIX);
            }
        }
        QueryFailoverOptions failover = query.service().failover();
        if (orEmpty(failover.datacenters()).size() + orEmpty(failover.targets()).size() > FailoverPlan.MAX_TARGETS) {
            problems.warn(subject, "only the first " + FailoverPlan.MAX_TARGETS + " failover targets are tried", FIX);
        }
    }
}
