package dev.praetor.agent.http.handler.kv;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Body;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Pages;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.agent.http.events.EventStreams;
import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.follow.FollowTarget;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.IndexedKeyList;
import dev.praetor.model.kv.KeyPage;
import dev.praetor.model.kv.KeyPageRequest;
import dev.praetor.model.request.KeyListRequest;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.Paging;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.Codecs;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.RpcResponse;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** {@code GET /v1/kv/<key>}: one key, a prefix ({@code recurse}) or key names ({@code keys}) (http-api.md row 84). */
record KvGet(Api api, EventStreams streams, UnaryOperator<String> nodeOfInstance) implements Handler {
    private static final byte[] NO_BYTES = {};
    private static final List<Response.Header> RAW_HEADERS = List.of(
            new Response.Header("Content-Security-Policy", "sandbox"),
            new Response.Header("X-Content-Type-Options", "nosniff"));

    private enum EncodingKey {
        ENTRIES,
        KEYS
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        QueryOptions options = common.options(request);
        Parameters parameters = request.parameters();
        Bytes key = request.argument();
        boolean stream = EventStreams.isRequested(request);
        if (parameters.has("keys") && !stream) {
            common.rejectEnterprise(request);
            return keys(request, key, options);
        }
        boolean recurse = parameters.has("recurse");
        if (!recurse && key.isEmpty()) {
            throw new HttpError(400, "Missing key name");
        }
        common.rejectEnterprise(request);
        if (stream) {
            return streams.rows(request, FollowTarget.of(key, recurse), options);
        }
        KeyRequest call = new KeyRequest(common.datacenter(request), key, options);
        if (recurse) {
            Paging paging = Pages.parse(parameters);
            return paging.equals(Paging.NONE)
                    ? list(request, call)
                    : page(request, new KeyPageRequest(call.datacenter(), key, false, Bytes.EMPTY, paging, options));
        }
        boolean raw = parameters.has("raw");
        return api.call(KvMethods.GET, call, request)
                .map(response -> withDeadline(
                        raw ? raw(response) : entries(response),
                        response.value().expires()));
    }

    private Reply<Response> list(Request request, KeyRequest call) {
        String serviceId = request.parameters().text("service-id");
        String node = serviceId.isEmpty() ? "" : nodeOf(serviceId, request, call.datacenter());
        return node.isEmpty()
                ? api.call(KvMethods.LIST, call, request).map(KvGet::entries)
                : follow(request, new KeyRequest(call.datacenter(), call.key(), call.options(), node, serviceId));
    }

    private String nodeOf(String serviceId, Request request, String datacenter) {
        String named = request.parameters().text("node");
        boolean isLocal = datacenter.isEmpty() || datacenter.equals(api.datacenter());
        return named.isEmpty() && isLocal ? nodeOfInstance.apply(serviceId) : named;
    }

    /** Only the leader may serve a candidate, because an isolated server would never see it end. */
    private Reply<Response> follow(Request request, KeyRequest call) {
        return api.call(KvMethods.LIST, call, request).then(response -> {
            String candidate = response.value().candidate();
            if (call.options().allowStale() && Candidate.isId(candidate)) {
                QueryOptions ofLeader = QueryOptionsBuilder.from(call.options())
                        .allowStale(false)
                        .minQueryIndex(0)
                        .build();
                return follow(
                        request,
                        new KeyRequest(call.datacenter(), call.key(), ofLeader, call.node(), call.serviceId()));
            }
            Response entries = entries(response);
            return Reply.of(candidate.isEmpty() ? entries : entries.with(Candidate.HEADER, candidate));
        });
    }

    private static Response withDeadline(Response response, @Nullable Instant deadline) {
        return deadline == null ? response : response.with("X-Praetor-Expires", deadline.toString());
    }

    private Reply<Response> page(Request request, KeyPageRequest call) {
        return api.praetorRouter()
                .call(KvMethods.PAGE, call, api.parameters().caller(request))
                .map(response -> {
                    KeyPage page = response.value();
                    if (call.paging().count()) {
                        return Pages.count(page.page().count()).with(QueryMetaHeaders.headers(page.meta()));
                    }
                    Encodings encodings = response.encodings();
                    Response rows = call.namesOnly()
                            ? names(
                                    new RpcResponse<>(new IndexedKeyList(page.keys(), page.meta()), encodings),
                                    call.prefix())
                            : entries(new RpcResponse<>(new IndexedDirEntries(page.entries(), page.meta()), encodings));
                    return Pages.withNext(rows, page.page());
                });
    }

    private Reply<Response> keys(Request request, Bytes prefix, QueryOptions options) {
        KeyListRequest call = new KeyListRequest(
                api.parameters().datacenter(request), prefix, separator(request.parameters()), options);
        Paging paging = Pages.parse(request.parameters());
        if (!paging.equals(Paging.NONE)) {
            return page(
                    request, new KeyPageRequest(call.datacenter(), prefix, true, call.separator(), paging, options));
        }
        return api.call(KvMethods.LIST_KEYS, call, request).map(response -> names(response, prefix));
    }

    private static Bytes separator(Parameters parameters) {
        byte[] separator = parameters.firstBytes("separator");
        if (separator == null || separator.length == 0) {
            separator = parameters.firstBytes("seperator");
        }
        return separator == null ? Bytes.EMPTY : Bytes.wrap(separator);
    }

    private static Response names(RpcResponse<IndexedKeyList> response, Bytes prefix) {
        List<Bytes> keys = response.value().keys();
        QueryMeta meta = response.value().meta();
        if (keys == null || keys.isEmpty()) {
            return prefix.isEmpty() ? Responses.EMPTY_LIST.with(QueryMetaHeaders.headers(meta)) : notFound(meta);
        }
        return Response.json(
                        response.encodings(), EncodingKey.KEYS, out -> JsonLists.write(out, keys, Codecs.RAW_STRING))
                .with(QueryMetaHeaders.headers(meta));
    }

    private static Response entries(RpcResponse<IndexedDirEntries> response) {
        List<DirEntry> entries = response.value().entries();
        QueryMeta meta = response.value().meta();
        if (entries == null || entries.isEmpty()) {
            return notFound(meta);
        }
        if (entries.size() == 1 && response.encodings().equals(Encodings.NONE)) {
            // Encode now, so that the server knows the length and can compress a large value on a worker.
            return Response.json(JsonLists.encode(entries, DirEntryCodec.INSTANCE))
                    .with(QueryMetaHeaders.headers(meta));
        }
        return Response.json(
                        response.encodings(),
                        EncodingKey.ENTRIES,
                        out -> JsonLists.write(out, entries, DirEntryCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(meta));
    }

    private static Response raw(RpcResponse<IndexedDirEntries> response) {
        List<DirEntry> entries = response.value().entries();
        QueryMeta meta = response.value().meta();
        if (entries == null || entries.isEmpty()) {
            return notFound(meta);
        }
        Bytes value = entries.getFirst().value();
        Body body = Body.of(value == null ? NO_BYTES : value.array());
        return new Response(200, "text/plain", RAW_HEADERS, body).with(QueryMetaHeaders.headers(meta));
    }

    private static Response notFound(QueryMeta meta) {
        return new Response(404, null, QueryMetaHeaders.headers(meta), Body.EMPTY);
    }
}
