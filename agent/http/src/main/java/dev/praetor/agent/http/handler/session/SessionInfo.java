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

/** {@code GET /v1/session/info/<id>}: one session in a list, or an empty list (http-api.md row 90). */
record SessionInfo(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        common.rejectEnterprise(request);
        String id = request.requiredArgument("Missing session");
        SessionSpecificRequest call = new SessionSpecificRequest(common.datacenter(request), id, id, options);
        return QueryMetaHeaders.onFailure(
                api.call(SessionMethods.GET, call, request).map(Sessions::response));
    }
}
