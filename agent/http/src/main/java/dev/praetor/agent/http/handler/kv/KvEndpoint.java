package dev.praetor.agent.http.handler.kv;

import static dev.praetor.agent.http.Endpoint.AT;
import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;
import static dev.praetor.agent.http.Endpoint.PAGED;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.http.events.EventStreams;
import dev.praetor.model.kv.DirEntry;
import java.util.function.UnaryOperator;

/** {@code /v1/kv/<key>}: dispatches by HTTP method. */
public final class KvEndpoint {
    private KvEndpoint() {}

    public static void register(Routes routes, Api api, EventStreams streams, UnaryOperator<String> nodeOfInstance) {
        routes.get("/v1/kv/{key}", "Read a key or list a prefix")
                .query(BLOCKING, AT, PAGED, "recurse keys separator=TEXT raw service-id=ID node=NODE")
                .returns(DirEntry[].class, String[].class)
                .returnsField("Count", long.class)
                .produces("text/plain", "text/event-stream")
                .handler(new KvGet(api, streams, nodeOfInstance));
        routes.put("/v1/kv/{key}", "Write a key")
                .query(DATACENTER, "flags=N cas=INDEX acquire=SESSION release=SESSION ttl=DURATION")
                .optionalBody(byte[].class)
                .returns(boolean.class)
                .bodyLimit(api.settings().kvMaxValueSize())
                .handler(new KvPut(api));
        routes.delete("/v1/kv/{key}", "Delete a key or a prefix")
                .query(DATACENTER, "recurse cas=INDEX")
                .returns(boolean.class)
                .handler(new KvDelete(api));
    }
}
