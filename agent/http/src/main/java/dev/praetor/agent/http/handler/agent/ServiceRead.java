package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.LocalService;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.agentless.OwnedInstances;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.auth.Permissions;
import java.time.Duration;

/**
 * {@code GET /v1/agent/service/<id>}: blocks while the service matches the {@code hash} parameter (semantics.md 1.11).
 */
public record ServiceRead(LocalApi api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        Duration wait = wait(request);
        api.parameters().rejectEnterprise(request);
        String id = request.argumentText();

        if (!api.hasService(id) && api.cluster().isEnabled()) {
            return readOwned(request, id);
        }
        return api.locally(request, permissions -> {
            LocalService service = find(id, permissions);
            AgentService current =
                    AgentServices.hashed(service.service(), api.node().datacenter());
            if (!current.contentHash().equals(request.parameters().text("hash"))) {
                return Reply.of(response(current));
            }
            return new HashWait(api, id, service, wait)
                    .begin()
                    .then(nothing -> api.guard().permissions(request))
                    .map(latestPermissions -> response(AgentServices.hashed(
                            find(id, latestPermissions).service(), api.node().datacenter())));
        });
    }

    private Reply<Response> readOwned(Request request, String id) {
        Duration wait = WaitParameters.of(request, api.parameters().queryTimes());
        ClusterApi cluster = api.cluster();
        return cluster.get(request, id, 0, Duration.ZERO)
                .then(found -> {
                    AgentService current = hashed(found, id);
                    return current.contentHash().equals(request.parameters().text("hash"))
                            ? cluster.get(request, id, found.meta().index(), wait)
                                    .map(later -> hashed(later, id))
                            : Reply.of(current);
                })
                .map(ServiceRead::response)
                // The header on a 404 tells a client that it may register with any server.
                .otherwise(cause -> cause instanceof HttpError error
                        ? Reply.of(Response.text(error.status(), String.valueOf(error.getMessage())))
                        : Reply.failed(cause))
                .map(ClusterApi::owned);
    }

    private AgentService hashed(OwnedInstances found, String id) {
        if (found.instancesOrEmpty().isEmpty()) {
            throw unknown(id);
        }
        return AgentServices.hashed(
                found.instancesOrEmpty().getFirst().service(), api.node().datacenter());
    }

    private static HttpError unknown(String id) {
        return new HttpError(404, "unknown service ID: " + id);
    }

    private LocalService find(String id, Permissions permissions) {
        LocalService service = api.state().snapshot().service(id);
        if (service == null) {
            throw unknown(id);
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
