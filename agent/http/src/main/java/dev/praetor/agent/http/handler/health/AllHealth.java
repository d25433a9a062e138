package dev.praetor.agent.http.handler.health;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Pages;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.events.EventStreams;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.AllHealthRequest;
import dev.praetor.model.catalog.CheckServiceNodeCodec;
import dev.praetor.model.catalog.HealthPage;
import dev.praetor.model.follow.FollowTarget;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.RpcResponse;

/** {@code GET /v1/praetor/health}: the instances of all services, with their nodes and checks. */
record AllHealth(Api api, EventStreams streams) implements Handler {

    private enum EncodingKey {
        INSTANCES
    }

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        Parameters parameters = request.parameters();
        AllHealthRequest call = new AllHealthRequest(
                common.datacenter(request),
                parameters.all("service"),
                parameters.all("tag"),
                HealthService.passing(parameters),
                Pages.parse(parameters),
                common.options(request));
        if (EventStreams.isRequested(request)) {
            return streams.rows(request, FollowTarget.of(call), call.options());
        }
        return api.praetorRouter()
                .call(HealthMethods.ALL, call, common.caller(request))
                .map(response -> response(call, response));
    }

    private static Response response(AllHealthRequest call, RpcResponse<HealthPage> response) {
        HealthPage page = response.value();
        Response body = call.paging().count()
                ? Pages.count(page.page().count())
                : Response.json(
                        response.encodings(),
                        EncodingKey.INSTANCES,
                        out -> JsonLists.write(
                                out, page.nodes(), CheckServiceNodeCodec.INSTANCE, JsonLists::withEmptyDefaults));
        return Pages.withNext(body.with(QueryMetaHeaders.headers(page.meta(), call.options())), page.page());
    }
}
