package dev.praetor.agent.http.handler.config;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.agent.http.Unsigned64;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonException;
import dev.praetor.protocol.ConfigMethods;
import java.util.Objects;

/** {@code DELETE /v1/config/<kind>/<name>} (http-api.md row 139). */
record EntryDelete(Api api) implements Handler {

    private static final byte[] EMPTY_OBJECT = {'{', '}'};

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        EntryPath path = EntryPath.of(request);
        if (path.name() == null) {
            throw new HttpError(404, "Must provide both a kind and name to delete");
        }
        ConfigEntry entry;
        try {
            entry = EntryReader.named(path.kind(), path.name());
        } catch (JsonException unknown) {
            throw new HttpError(400, String.valueOf(unknown.getMessage()));
        }
        byte[] cas = Objects.requireNonNullElse(request.parameters().firstBytes("cas"), new byte[0]);
        boolean isCas = cas.length > 0;
        ConfigEntryRequest call = new ConfigEntryRequest(
                common.datacenter(request),
                isCas ? ConfigEntryRequest.DELETE_CAS : ConfigEntryRequest.DELETE,
                isCas ? entry.withHashAndIndex(0, new RaftIndex(0, Unsigned64.parseOrFail(cas))) : entry,
                WriteRequest.reportingIndex(common.token(request)));
        return api.call(ConfigMethods.DELETE, call, request)
                .map(response -> Responses.withIndex(
                        isCas ? Responses.of(response.value().deleted()) : Response.json(EMPTY_OBJECT), response));
    }
}
