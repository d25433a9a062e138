package dev.praetor.agent.http.handler.health;

import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Response;
import dev.praetor.model.catalog.HealthCheckCodec;
import dev.praetor.model.catalog.IndexedHealthChecks;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.RpcResponse;

/** Builds responses that list health checks. */
final class CheckLists {

    private enum EncodingKey {
        CHECKS
    }

    private CheckLists() {}

    static Response response(RpcResponse<IndexedHealthChecks> response, QueryOptions options) {
        return Response.json(
                        response.encodings(),
                        EncodingKey.CHECKS,
                        out -> JsonLists.write(
                                out, response.value().healthChecks(), HealthCheckCodec.INSTANCE, JsonLists::withTags))
                .with(QueryMetaHeaders.headers(response.value().meta(), options));
    }
}
