package dev.praetor.agent.http.handler.config;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.AnyEntryCodec;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.IndexedConfigEntries;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.RpcResponse;

/** {@code GET /v1/config/<kind>}: the entries of a kind, by name (http-api.md row 137). */
record EntryList(Api api) implements Handler {

    private enum EncodingKey {
        ENTRIES
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        ConfigEntryQuery call =
                new ConfigEntryQuery(EntryPath.of(request).kind(), "", common.datacenter(request), options);
        return api.call(ConfigMethods.LIST, call, request).map(EntryList::response);
    }

    private static Response response(RpcResponse<IndexedConfigEntries> response) {
        IndexedConfigEntries found = response.value();
        return Response.json(
                        response.encodings(),
                        EncodingKey.ENTRIES,
                        out -> JsonLists.write(out, found.entries(), AnyEntryCodec.INSTANCE))
                .with(QueryMetaHeaders.headers(found.meta()));
    }
}
