package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;

/** {@code PUT /v1/agent/check/pass|warn|fail/<id>}. Each status has its own instance. */
public record CheckStatus(LocalApi api, String status) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        return TtlUpdates.update(api, request, status, request.parameters().text("note"));
    }
}
