package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.wire.JsonWriter;
import java.util.concurrent.Executor;

/**
 * {@code GET /v1/agent/host}: the machine that the agent runs on.
 *
 * @param executor runs blocking work
 */
public record Host(Executor executor) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        return Reply.by(executor, () -> {
            try {
                JsonWriter out = new JsonWriter(4 * 1024);
                new HostReport().write(out);
                return Response.json(out.toByteArray());
            } catch (RuntimeException cause) {
                throw new HttpError(500, "failed to collect host information: " + cause.getMessage());
            }
        });
    }
}
