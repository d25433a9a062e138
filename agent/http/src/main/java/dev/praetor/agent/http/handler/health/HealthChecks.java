package dev.praetor.agent.http.handler.health;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.HealthMethods;

/** {@code GET /v1/health/checks/<service>}: the checks of a service (http-api.md row 79). */
record HealthChecks(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        String service = request.requiredArgument("Missing service name");
        ServiceSpecificRequest call = new ServiceSpecificRequestBuilder()
                .datacenter(common.datacenter(request))
                .nodeMetaFilters(CommonParameters.nodeMeta(request))
                .serviceName(service)
                .source(common.source(request))
                .options(options)
                .build();
        return QueryMetaHeaders.onFailure(api.call(HealthMethods.SERVICE_CHECKS, call, request)
                .map(response -> CheckLists.response(response, options)));
    }
}
