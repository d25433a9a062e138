package dev.praetor.agent.http.handler.intention;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.intention.IndexedIntentions;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.intention.IntentionListRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.IntentionMethods;
import dev.praetor.protocol.RpcResponse;

/** {@code GET /v1/connect/intentions}: all intentions (http-api.md row 126). */
record ListRead(Api api) implements Handler {

    private enum EncodingKey {
        INTENTIONS
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        common.rejectEnterprise(request);
        IntentionListRequest call = new IntentionListRequest(common.datacenter(request), false, options);
        return QueryMetaHeaders.onFailure(
                api.call(IntentionMethods.LIST, call, request).map(ListRead::response));
    }

    private static Response response(RpcResponse<IndexedIntentions> response) {
        IndexedIntentions found = response.value();
        return Response.json(
                        response.encodings(),
                        EncodingKey.INTENTIONS,
                        out -> JsonLists.write(out, found.intentions(), IntentionCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(found.meta()));
    }
}
