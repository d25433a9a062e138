package dev.praetor.agent.http.handler.health;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.ChecksInStateRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.HealthMethods;

/** {@code GET /v1/health/state/<state>}: the checks in a state, or any (http-api.md row 80). */
record HealthState(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        String state = request.requiredArgument("Missing check state");
        ChecksInStateRequest call = new ChecksInStateRequest(
                common.datacenter(request),
                CommonParameters.nodeMeta(request),
                state,
                common.source(request),
                "",
                options);
        return QueryMetaHeaders.onFailure(api.call(HealthMethods.CHECKS_IN_STATE, call, request)
                .map(response -> CheckLists.response(response, options)));
    }
}
