package dev.praetor.agent.http.handler.event;

import dev.praetor.agent.event.UserEvents;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.event.UserEventCodec;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.settings.QueryTimes;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * {@code GET /v1/event/list}: the events that this agent has received, optionally filtered by name (http-api.md row
 * 95). A blocking query waits for the latest event's index to differ, because event indexes are not monotonic.
 */
final class EventListing implements LocalHandler {
    private final UserEvents events;
    private final QueryTimes times;
    private final AclGuard guard;

    EventListing(UserEvents events, QueryTimes times, AclGuard guard) {
        this.events = events;
        this.times = times;
        this.guard = guard;
    }

    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        QueryOptions options = CommonParameters.blocking(request);
        String name = request.parameters().text("name");
        if (options.minQueryIndex() == 0) {
            return permissions -> Reply.of(response(name, permissions));
        }
        return permissions -> events.await(
                        name, visible(permissions), options.minQueryIndex(), times.of(options.maxQueryTime()))
                .then(found -> guard.permissions(request))
                .map(latestPermissions -> response(name, latestPermissions));
    }

    private static Predicate<String> visible(Permissions permissions) {
        return name -> permissions.allows(Resource.EVENT, Access.READ, name);
    }

    private Response response(String name, Permissions permissions) {
        UserEvents.QueryResult found = events.find(name, visible(permissions));
        Response response = Response.json(JsonLists.encode(found.events(), UserEventCodec.INSTANCE))
                .with("X-Consul-Index", Long.toUnsignedString(found.index()));
        return QueryMetaHeaders.filtered(response, permissions, found.hidden());
    }
}
