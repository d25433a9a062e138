package dev.praetor.server.endpoint.query;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.QueryFailoverOptions;
import dev.praetor.model.query.ServiceQuery;
import dev.praetor.model.query.template.QueryTemplate;
import dev.praetor.model.query.template.TemplateException;
import dev.praetor.protocol.RpcException;
import dev.praetor.state.catalog.MetaLimits;
import dev.praetor.state.query.QueryStore;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stateless validation of prepared queries (http-api.md row 96). */
final class QueryRules {

    /** Replaces a query's token in responses to callers who may not see it. */
    static final String HIDDEN_TOKEN = "<hidden>";

    private QueryRules() {}

    /**
     * @throws RpcException with the first validation error
     */
    static void check(PreparedQuery query) {
        String error = validationError(query);
        if (error != null) {
            throw new RpcException("Invalid prepared query: " + error);
        }
    }

    /** Rejects a bad template before it reaches the log, with the error that Consul returns when it applies one. */
    static void checkTemplate(PreparedQuery query, String errorPrefix) {
        if (!query.isTemplate()) {
            return;
        }
        try {
            QueryTemplate.compile(query);
        } catch (TemplateException invalid) {
            throw new RpcException(errorPrefix + QueryStore.BAD_TEMPLATE + invalid.message());
        }
    }

    private static @Nullable String validationError(PreparedQuery query) {
        if (!query.isNamed() && query.session().isEmpty()) {
            return "Must be bound to a session";
        }
        if (query.token().equals(HIDDEN_TOKEN)) {
            return "Bad Token '" + HIDDEN_TOKEN
                    + "', it looks like a query definition with a redacted token was submitted";
        }
        String error = validationError(query.service());
        return error == null ? ttlError(query.dns().ttl()) : error;
    }

    private static @Nullable String validationError(ServiceQuery service) {
        if (service.service().isEmpty()) {
            return "Must provide a Service name to query";
        }
        QueryFailoverOptions failover = service.failover();
        if (failover.nearestN() < 0) {
            return "Bad NearestN '" + failover.nearestN() + "', must be >= 0";
        }
        if ((failover.nearestN() != 0 || !isEmpty(failover.datacenters())) && !isEmpty(failover.targets())) {
            return "Targets cannot be populated with NearestN or Datacenters";
        }
        String error = MetaLimits.problem(service.nodeMeta(), true);
        if (error == null && !service.samenessGroup().isEmpty()) {
            return "sameness-groups are an enterprise-only feature";
        }
        return error;
    }

    private static boolean isEmpty(@Nullable List<?> list) {
        return list == null || list.isEmpty();
    }

    private static @Nullable String ttlError(String ttl) {
        if (ttl.isEmpty()) {
            return null;
        }
        Duration parsed;
        try {
            parsed = GoDuration.parse(ttl);
        } catch (GoParseException invalid) {
            return "Bad DNS TTL '" + ttl + "': " + invalid.getMessage();
        }
        return parsed.isNegative() ? "DNS TTL '" + parsed.toNanos() + "', must be >=0" : null;
    }
}
