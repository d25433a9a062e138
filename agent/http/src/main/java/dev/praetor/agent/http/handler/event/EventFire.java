package dev.praetor.agent.http.handler.event;

import dev.praetor.agent.event.EventRules;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.event.EventFireRequest;
import dev.praetor.model.event.UserEvent;
import dev.praetor.model.event.UserEventCodec;
import dev.praetor.model.event.UserEventEncoding;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.InternalMethods;
import java.util.UUID;

/** {@code PUT /v1/event/fire/<name>}: broadcasts an event to all agents in a datacenter (http-api.md row 94). */
record EventFire(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        UserEvent event = event(request);
        EventFireRequest call = new EventFireRequest(
                common.datacenter(request),
                event.name(),
                Bytes.wrap(UserEventEncoding.encode(event)),
                new QueryOptionsBuilder().token(common.token(request)).build());
        return api.call(InternalMethods.EVENT_FIRE, call, request)
                .map(response -> Response.json(JsonWriter.encode(event, UserEventCodec.INSTANCE)));
    }

    private static UserEvent event(Request request) {
        String name = request.requiredArgument("Missing name");
        Parameters parameters = request.parameters();
        byte[] body = request.body();
        UserEvent event = new UserEvent(
                UUID.randomUUID().toString(),
                name,
                body.length == 0 ? null : Bytes.wrap(body),
                parameters.text("node"),
                parameters.text("service"),
                parameters.text("tag"),
                UserEvent.VERSION,
                0);
        try {
            EventRules.check(event);
        } catch (GoParseException rejected) {
            throw new HttpError(500, String.valueOf(rejected.getMessage()));
        }
        return event;
    }
}
