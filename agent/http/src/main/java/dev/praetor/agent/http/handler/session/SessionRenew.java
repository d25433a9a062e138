package dev.praetor.agent.http.handler.session;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.SessionSpecificRequest;
import dev.praetor.model.session.Session;
import dev.praetor.protocol.SessionMethods;
import java.util.List;

/** {@code PUT /v1/session/renew/<id>}: restarts the session's TTL (http-api.md row 89). */
record SessionRenew(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.options(request);
        common.rejectEnterprise(request);
        String id = request.requiredArgument("Missing session");
        SessionSpecificRequest call = new SessionSpecificRequest(
                common.datacenter(request),
                id,
                id,
                new QueryOptionsBuilder().token(common.token(request)).build());
        return api.call(SessionMethods.RENEW, call, request).map(response -> {
            List<Session> sessions = response.value().sessions();
            if (sessions == null || sessions.isEmpty()) {
                throw new HttpError(404, "Session id '" + id + "' not found");
            }
            return Response.json(Sessions.encode(sessions));
        });
    }
}
