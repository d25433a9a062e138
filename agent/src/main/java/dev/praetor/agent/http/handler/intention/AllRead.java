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
import dev.praetor.server.route.IntentionMethods;
import dev.praetor.server.route.RpcResponse;

/** {@code GET /v1/connect/intentions}: all intentions; row 126. */
final class AllRead implements Handler {

    private enum Form {
        INTENTIONS
    }

    private final Api api;
    private final CommonParameters common;

    AllRead(Api api) {
        this.api = api;
        this.common = api.parameters();
    }

    @Override
    public Reply<Response> handle(Request request) {
        QueryOptions options = common.options(request);
        common.refuseEnterprise(request);
        IntentionListRequest call = new IntentionListRequest(common.datacenter(request), false, options);
        return QueryMetaHeaders.onFailure(api.router()
                .call(IntentionMethods.LIST, call, common.caller(request))
                .map(AllRead::answer));
    }

    private static Response answer(RpcResponse<IndexedIntentions> answer) {
        IndexedIntentions found = answer.value();
        return Response.json(
                        answer.encodings(),
                        Form.INTENTIONS,
                        () -> JsonLists.encode(found.intentions(), IntentionCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(found.meta()));
    }
}
