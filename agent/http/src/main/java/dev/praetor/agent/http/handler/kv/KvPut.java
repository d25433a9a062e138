package dev.praetor.agent.http.handler.kv;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.agent.http.Unsigned64;
import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.ExpiringKeyRequest;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.KvMethods;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * {@code PUT /v1/kv/<key>}: sets a key, conditionally with {@code cas}, {@code acquire} or {@code release} (http-api.md
 * row 85).
 */
record KvPut(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.options(request);
        common.rejectEnterprise(request);
        Bytes key = request.argument();
        if (key.isEmpty()) {
            throw new HttpError(400, "Missing key name");
        }
        Parameters parameters = request.parameters();
        Conflicts.reject(parameters, "cas", "acquire", "release");
        Duration ttl = ttl(parameters);
        long flags = number(parameters, "flags");
        long modifyIndex = number(parameters, "cas");
        long limit = api.settings().kvMaxValueSize();
        if (request.bodyLength() > limit) {
            throw Responses.tooLarge(request.bodyLength(), limit, "kv_max_value_size");
        }
        String operation = operation(parameters);
        String session = parameters.text(operation.equals("lock") ? "acquire" : "release");
        DirEntry entry =
                new DirEntry(0, key, flags, Bytes.wrap(request.body()), session, new RaftIndex(0, modifyIndex));
        WriteRequest write = WriteRequest.reportingIndex(common.token(request));
        if (ttl != null) {
            ExpiringKeyRequest expiring =
                    new ExpiringKeyRequest(common.datacenter(request), entry, parameters.has("cas"), ttl, write);
            return api.praetorRouter()
                    .call(KvMethods.SET_EXPIRING, expiring, common.caller(request))
                    .map(response -> Responses.withIndex(Responses.of(response.value()), response));
        }
        KVSRequest call = new KVSRequest(common.datacenter(request), operation, entry, write);
        boolean conditional = !operation.equals("set");
        return api.call(KvMethods.APPLY, call, request)
                .map(response -> Responses.withIndex(Responses.of(!conditional || response.value()), response));
    }

    private static @Nullable Duration ttl(Parameters parameters) {
        String text = parameters.first("ttl");
        if (text == null) {
            return null;
        }
        if (parameters.has("acquire") || parameters.has("release")) {
            throw new HttpError(400, "Cannot specify ?ttl with ?acquire or ?release; use a session with a TTL instead");
        }
        Duration ttl;
        try {
            ttl = GoDuration.parse(text);
        } catch (GoParseException malformed) {
            throw invalidTtl(text);
        }
        if (!ExpiringKeyRequest.isValidTtl(ttl)) {
            throw invalidTtl(text);
        }
        return ttl;
    }

    private static HttpError invalidTtl(String text) {
        return new HttpError(
                400, "Invalid ttl " + GoQuote.quote(text) + ": must be a duration " + ExpiringKeyRequest.TTL_RANGE);
    }

    private static String operation(Parameters parameters) {
        if (parameters.has("cas")) {
            return "cas";
        }
        if (parameters.has("acquire")) {
            return "lock";
        }
        return parameters.has("release") ? "unlock" : "set";
    }

    private static long number(Parameters parameters, String name) {
        byte[] text = parameters.firstBytes(name);
        return text == null ? 0 : Unsigned64.parseOrFail(text);
    }
}
