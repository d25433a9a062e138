package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.agentless.OwnedInstance;
import dev.praetor.model.agentless.OwnedInstances;
import dev.praetor.model.catalog.Exclusions;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.HealthCheckCodec;
import dev.praetor.model.catalog.HealthCheckSelectors;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.filter.FilterException;
import dev.praetor.model.request.RaftIndexCodec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.Maps;
import dev.praetor.protocol.auth.Permissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code GET /v1/agent/checks}: all checks of this agent by ID. */
public record CheckList(LocalApi api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        api.parameters().rejectEnterprise(request);
        return api.list(request, "", true, (owned, permissions) -> {
            Filter<HealthCheck> filter = filter(request);
            return response(owned, filter, permissions);
        });
    }

    private Response response(OwnedInstances owned, Filter<HealthCheck> filter, Permissions permissions) {
        Map<String, HealthCheck> checks = new TreeMap<>(Maps::compare);
        for (OwnedInstance instance : owned.instancesOrEmpty()) {
            // An agent's checks have no indexes, and exclusions exist only in the catalog.
            instance.checksOrEmpty().stream()
                    .filter(check -> !Exclusions.isId(check.checkId()))
                    .forEach(check -> checks.put(
                            check.checkId(),
                            HealthCheckBuilder.from(check)
                                    .raftIndex(RaftIndexCodec.ZERO)
                                    .build()));
        }
        api.state().snapshot().checks().forEach((id, local) -> checks.put(id, local.check()));
        JsonWriter out = new JsonWriter();
        boolean hidden = owned.meta().resultsFilteredByAcls();
        out.beginObject();
        for (HealthCheck check : checks.values()) {
            if (!mayRead(permissions, check)) {
                hidden = true;
            } else if (filter.test(check)) {
                out.mapKey(check.checkId());
                out.value(withTags(check), HealthCheckCodec.INSTANCE);
            }
        }
        out.endObject();
        return QueryMetaHeaders.filtered(Response.json(out.toByteArray()), permissions, hidden);
    }

    private static boolean mayRead(Permissions permissions, HealthCheck check) {
        return check.serviceName().isEmpty()
                ? permissions.allows(Resource.NODE, Access.READ, check.node())
                : permissions.allows(Resource.SERVICE, Access.READ, check.serviceName());
    }

    /** Only a syntax error has the usual prefix here (http-api.md 1.2). */
    private static Filter<HealthCheck> filter(Request request) {
        try {
            return Filter.compile(request.parameters().text("filter"), HealthCheckSelectors.ALL);
        } catch (FilterException rejected) {
            throw new HttpError(
                    500, rejected.isSyntax() ? FilterException.PREFIX + rejected.message() : rejected.message());
        }
    }

    private static HealthCheck withTags(HealthCheck check) {
        return check.serviceTags() != null
                ? check
                : HealthCheckBuilder.from(check).serviceTags(List.of()).build();
    }
}
