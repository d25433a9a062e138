package dev.praetor.agent.http.handler.praetor;

import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Endpoint;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.kv.BatchLimits;
import dev.praetor.model.kv.SyncChanges;
import dev.praetor.model.kv.SyncChangesCodec;
import dev.praetor.model.kv.SyncEntry;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.model.kv.SyncResponse;
import dev.praetor.model.kv.SyncResponseCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;

/** {@code PUT /v1/praetor/sync}: writes and deletes keys under a prefix atomically. Also its dry run. */
record SyncEndpoint(Api api, Method<SyncRequest, Boolean> method) implements Handler {

    /** Room for the largest sync in base64, with its JSON syntax. */
    private static final int MAX_BODY_BYTES = 12 << 20;

    static void register(Routes routes, Api api) {
        register(routes, api, KvMethods.SYNC, SyncRequest.PATH, "Write and delete many keys atomically");
        register(routes, api, KvMethods.CHECK_SYNC, SyncRequest.CHECK_PATH, "Check a sync without writing it");
    }

    private static void register(
            Routes routes, Api api, Method<SyncRequest, Boolean> method, String path, String summary) {
        route(routes, path, summary)
                .body(SyncChanges.class)
                .returns(SyncResponse.class)
                .handler(new SyncEndpoint(api, method));
    }

    /** Declares a route that takes a sync's parameters. */
    static Endpoint.Builder route(Routes routes, String path, String summary) {
        return routes.put(path, summary)
                .requiredQuery("prefix=PREFIX")
                .query(DATACENTER, "cas=INDEX own-keys reject-ttl message=TEXT")
                .bodyLimit(MAX_BODY_BYTES)
                .onWorker();
    }

    @Override
    public Reply<Response> handle(Request request) {
        SyncRequest sync = parse(api, request, body(request, SyncChangesCodec.INSTANCE));
        return api.praetorRouter()
                .call(method, sync, api.parameters().caller(request))
                .map(SyncEndpoint::response);
    }

    static SyncRequest parse(Api api, Request request, SyncChanges changes) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        Parameters parameters = request.parameters();
        byte[] prefix = parameters.firstBytes("prefix");
        if (prefix == null) {
            throw new HttpError(400, "Missing prefix: pass the prefix of the keys, or an empty one for all keys");
        }
        checkValues(api, changes);
        return new SyncRequest(
                common.datacenter(request),
                Bytes.wrap(prefix),
                changes,
                parameters.has("cas"),
                HistoryParameters.cas(parameters),
                parameters.has("own-keys"),
                parameters.has("reject-ttl"),
                parameters.text("message"),
                WriteRequest.reportingIndex(common.token(request)));
    }

    static Response response(RpcResponse<Boolean> written) {
        return Responses.withIndex(
                Response.json(JsonWriter.encode(
                        new SyncResponse(written.writeIndex(), written.value()), SyncResponseCodec.INSTANCE)),
                written);
    }

    static <T> T body(Request request, Codec<T> codec) {
        if (request.bodyLength() > MAX_BODY_BYTES) {
            throw new HttpError(
                    413,
                    "The request body exceeds the limit of " + MAX_BODY_BYTES + " bytes. A sync can change "
                            + BatchLimits.TEXT);
        }
        return JsonBody.strict(request, codec, JsonBody.DECODE_FAILED);
    }

    private static void checkValues(Api api, SyncChanges changes) {
        long limit = api.settings().kvMaxValueSize();
        for (SyncEntry entry : changes.setOrEmpty()) {
            Bytes value = entry.value();
            if (value != null && value.length() > limit) {
                throw new HttpError(
                        413,
                        "The value of key " + GoQuote.quote(entry.key().utf8()) + " has " + value.length()
                                + " bytes, and the limit is " + limit + " (limits.kv_max_value_size)");
            }
        }
    }
}
