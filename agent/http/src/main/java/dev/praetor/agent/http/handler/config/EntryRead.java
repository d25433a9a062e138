package dev.praetor.agent.http.handler.config;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.AnyEntryCodec;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.ConfigEntryResponse;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.Objects;

/** {@code GET /v1/config/<kind>/<name>}: one entry (http-api.md row 138). */
record EntryRead(Api api) implements Handler {

    private enum EncodingKey {
        ENTRY
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        EntryPath path = EntryPath.of(request);
        ConfigEntryQuery call = new ConfigEntryQuery(
                path.kind(), Objects.requireNonNullElse(path.name(), ""), common.datacenter(request), options);
        return api.call(ConfigMethods.GET, call, request).map(response -> response(response, call));
    }

    private static Response response(RpcResponse<ConfigEntryResponse> result, ConfigEntryQuery call) {
        ConfigEntryResponse found = result.value();
        ConfigEntry entry = found.entry();
        Response response = entry == null
                ? Response.text(
                        404,
                        "Config entry not found for " + GoQuote.quote(call.kind()) + " / " + GoQuote.quote(call.name()))
                : Response.json(result.encodings(), EncodingKey.ENTRY, out -> out.value(entry, AnyEntryCodec.INSTANCE));
        return response.with(QueryMetaHeaders.headers(found.meta()));
    }
}
