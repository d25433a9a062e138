package dev.praetor.agent.http.handler.session;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.SessionMethods;

/** {@code GET /v1/session/node/<node>}: the sessions of a node, ordered by ID (http-api.md row 91). */
record SessionNode(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        common.rejectEnterprise(request);
        String node = request.requiredArgument("Missing node name");
        NodeSpecificRequest call = new NodeSpecificRequest(common.datacenter(request), node, "", false, options);
        return QueryMetaHeaders.onFailure(
                api.call(SessionMethods.NODE_SESSIONS, call, request).map(Sessions::response));
    }
}
