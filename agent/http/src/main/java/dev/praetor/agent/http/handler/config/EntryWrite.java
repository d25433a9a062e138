package dev.praetor.agent.http.handler.config;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.agent.http.Unsigned64;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.MetaWarnings;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonException;
import dev.praetor.protocol.ConfigMethods;
import java.util.List;
import java.util.Objects;

/** {@code PUT /v1/config}: writes an entry (http-api.md row 136). */
record EntryWrite(Api api) implements Handler {

    private static final String FAILED = "Request decoding failed: ";

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        ConfigEntry entry = entry(request);
        byte[] cas = Objects.requireNonNullElse(request.parameters().firstBytes("cas"), new byte[0]);
        boolean isCas = cas.length > 0;
        ConfigEntryRequest call = new ConfigEntryRequest(
                common.datacenter(request),
                isCas ? ConfigEntryRequest.UPSERT_CAS : ConfigEntryRequest.UPSERT,
                isCas ? entry.withHashAndIndex(0, new RaftIndex(0, Unsigned64.parseOrFail(cas))) : entry,
                WriteRequest.reportingIndex(common.token(request)));
        return api.call(ConfigMethods.APPLY, call, request)
                .map(response -> Responses.withIndex(Responses.of(response.value()), response)
                        .with(warnings(entry)));
    }

    private static List<Response.Header> warnings(ConfigEntry entry) {
        return MetaWarnings.of(entry).stream()
                .map(warning -> new Response.Header("X-Praetor-Warning", warning))
                .toList();
    }

    private static ConfigEntry entry(Request request) {
        Object body = JsonBody.strict(request, Codecs.ANY, FAILED);
        try {
            return EntryReader.read(body);
        } catch (JsonException malformed) {
            throw new HttpError(400, FAILED + malformed.getMessage());
        }
    }
}
