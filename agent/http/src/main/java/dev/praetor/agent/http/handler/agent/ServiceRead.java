package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.LocalService;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.auth.Permissions;
import java.time.Duration;
import java.util.function.Function;

/**
 * {@code GET /v1/agent/service/<id>}: blocks while the service matches the {@code hash} parameter (semantics.md 1.11).
 */
public final class ServiceRead implements LocalHandler {

    private final LocalApi api;

    public ServiceRead(LocalApi api) {
        this.api = api;
    }

    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        Duration wait = wait(request);
        api.parameters().rejectEnterprise(request);
        String id = request.argumentText();
        return permissions -> {
            LocalService service = find(id, permissions);
            AgentService current = AgentServices.hashed(service, api.node().datacenter());
            if (!current.contentHash().equals(request.parameters().text("hash"))) {
                return Reply.of(response(current));
            }
            return new HashWait(api, id, service, wait)
                    .begin()
                    .then(nothing -> api.guard().permissions(request))
                    .map(latestPermissions -> response(AgentServices.hashed(
                            find(id, latestPermissions), api.node().datacenter())));
        };
    }

    private LocalService find(String id, Permissions permissions) {
        LocalService service = api.state().snapshot().service(id);
        if (service == null) {
            throw new HttpError(404, "unknown service ID: " + id);
        }
        permissions.require(Resource.SERVICE, Access.READ, service.service().service());
        return service;
    }

    private static Response response(AgentService service) {
        return Response.json(JsonWriter.encode(service, AgentServiceCodec.INSTANCE))
                .with("X-Consul-Contenthash", service.contentHash());
    }

    private Duration wait(Request request) {
        Duration bounded = WaitParameters.of(request, api.parameters().queryTimes());
        return bounded.plusNanos(api.random().nextLong(Math.max(1, bounded.toNanos() / 16)));
    }
}
