package dev.praetor.agent.http.handler.session;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.protocol.SessionMethods;

/**
 * {@code PUT /v1/session/destroy/<id>}: destroys a session, and succeeds even if it does not exist (http-api.md row
 * 88).
 */
record SessionDestroy(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        String id = request.requiredArgument("Missing session");
        SessionRequest call = new SessionRequest(
                common.datacenter(request),
                "destroy",
                new SessionBuilder().id(id).build(),
                new WriteRequest(common.token(request)));
        return api.call(SessionMethods.APPLY, call, request).map(response -> Responses.TRUE);
    }
}
