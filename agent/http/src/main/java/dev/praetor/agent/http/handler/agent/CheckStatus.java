package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.auth.Permissions;
import java.util.function.Function;

/** {@code PUT /v1/agent/check/pass|warn|fail/<id>}. Each status has its own instance. */
public final class CheckStatus implements LocalHandler {

    private final LocalApi api;
    private final String status;

    public CheckStatus(LocalApi api, String status) {
        this.api = api;
        this.status = status;
    }

    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        return TtlUpdates.update(api, request, status, request.parameters().text("note"));
    }
}
