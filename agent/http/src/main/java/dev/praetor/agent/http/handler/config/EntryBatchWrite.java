package dev.praetor.agent.http.handler.config;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.batch.ConfigBatchResponseCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.ConfigMethods;
import java.util.ArrayList;
import java.util.List;

/** {@code PUT /v1/praetor/config}: writes an array of entries atomically or, with {@code dry-run}, only tries to. */
record EntryBatchWrite(Api api) implements Handler {

    private static final String FAILED = "Request decoding failed: ";

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        if (request.parameters().has("cas")) {
            throw new HttpError(400, "The cas parameter applies only to single writes; use PUT /v1/config");
        }
        ConfigBatchRequest call = new ConfigBatchRequest(
                common.datacenter(request),
                writes(request),
                dryRun(request),
                WriteRequest.reportingIndex(common.token(request)));
        String exceeded = call.exceededLimit();
        if (exceeded != null) {
            throw new HttpError(413, exceeded);
        }
        return api.call(ConfigMethods.APPLY_BATCH, call, request)
                .map(response -> Responses.withIndex(
                        new Response(
                                response.value().rejected() ? 409 : 200,
                                Response.JSON,
                                List.of(),
                                JsonWriter.encode(response.value(), ConfigBatchResponseCodec.INSTANCE)),
                        response));
    }

    private static boolean dryRun(Request request) {
        String value = request.parameters().text("dry-run");
        return switch (value) {
            case "" -> request.parameters().has("dry-run");
            case "true" -> true;
            case "false" -> false;
            default ->
                throw new HttpError(400, "Invalid value for ?dry-run: " + GoQuote.quote(value) + "; use true or false");
        };
    }

    private static List<ConfigEntryRequest> writes(Request request) {
        if (!(JsonBody.strict(request, Codecs.ANY, FAILED) instanceof List<?> items) || items.isEmpty()) {
            throw new HttpError(400, FAILED + "the body must be a JSON array of one or more config entries");
        }
        List<ConfigEntryRequest> writes = new ArrayList<>();
        for (Object item : items) {
            try {
                writes.add(ConfigBatchRequest.upsert(EntryReader.read(item)));
            } catch (JsonException malformed) {
                throw new HttpError(400, FAILED + "entry " + (writes.size() + 1) + ": " + malformed.getMessage());
            }
        }
        return writes;
    }
}
