package dev.praetor.agent.http.handler.query;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Request;
import dev.praetor.base.go.GoAddress;
import dev.praetor.model.request.QuerySource;
import java.net.InetAddress;

/** Determines the origin of a request, for sorting results by distance. */
final class QueryOrigin {
    private QueryOrigin() {}

    static QuerySource source(Api api, CommonParameters common, Request request) {
        String near = request.parameters().text("near");
        return new QuerySource(
                common.datacenter(request),
                "",
                near.equals("_agent") ? api.nodeName() : near,
                "",
                false,
                address(request));
    }

    /** Returns the first address in {@code X-Forwarded-For}, or else the client's address. */
    private static String address(Request request) {
        String forwarded = request.header("X-Forwarded-For");
        InetAddress forwardedFor = forwarded == null ? null : GoAddress.parse(forwarded.split(",", 2)[0].strip());
        InetAddress address = forwardedFor == null ? request.remoteAddress().getAddress() : forwardedFor;
        return address == null ? "" : GoAddress.text(address);
    }
}
