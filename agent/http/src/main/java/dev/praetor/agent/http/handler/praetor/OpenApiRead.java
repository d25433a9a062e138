package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Serves the description that {@code EndpointRowsTest} generates. Each request reads it, so it holds no memory. */
final class OpenApiRead implements Handler {
    @Override
    public Reply<Response> handle(Request request) {
        try (InputStream in = Objects.requireNonNull(OpenApiRead.class.getResourceAsStream("openapi.json"))) {
            // The file has line breaks for readable diffs, but responses must be compact for ?pretty to indent them.
            String compact = new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\n", "");
            return Reply.of(Response.json(compact.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            return Reply.failed(e);
        }
    }
}
