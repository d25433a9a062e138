package dev.praetor.agent.http.handler.session;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.SessionSpecificRequest;
import dev.praetor.protocol.SessionMethods;

/** {@code GET /v1/session/list}: all sessions, ordered by ID (http-api.md row 92). */
record SessionList(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        common.rejectEnterprise(request);
        SessionSpecificRequest call = new SessionSpecificRequest(common.datacenter(request), "", "", options);
        return QueryMetaHeaders.onFailure(
                api.call(SessionMethods.LIST, call, request).map(Sessions::response));
    }
}
