package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.HealthCheckCodec;
import dev.praetor.model.catalog.HealthCheckSelectors;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.filter.FilterException;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.auth.Permissions;
import java.util.List;
import java.util.function.Function;

/** {@code GET /v1/agent/checks}: all checks of this agent by ID. */
public final class CheckList implements LocalHandler {

    private final LocalApi api;

    public CheckList(LocalApi api) {
        this.api = api;
    }

    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        api.parameters().rejectEnterprise(request);
        return permissions -> {
            Filter<HealthCheck> filter = filter(request);
            JsonWriter out = new JsonWriter();
            boolean hidden = false;
            out.beginObject();
            for (LocalCheck check : api.state().snapshot().checks().values()) {
                if (!mayRead(permissions, check.check())) {
                    hidden = true;
                } else if (filter.test(check.check())) {
                    out.mapKey(check.id());
                    out.value(withTags(check.check()), HealthCheckCodec.INSTANCE);
                }
            }
            out.endObject();
            return Reply.of(QueryMetaHeaders.filtered(Response.json(out.toByteArray()), permissions, hidden));
        };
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
