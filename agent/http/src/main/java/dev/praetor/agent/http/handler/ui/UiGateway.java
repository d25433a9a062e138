package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.GatewayFallback;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.GatewayService;
import dev.praetor.model.catalog.IndexedServiceDump;
import dev.praetor.model.catalog.ServiceInfo;
import dev.praetor.model.catalog.ServiceSummary;
import dev.praetor.model.catalog.ServiceSummaryBuilder;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.intention.IntentionMatchEntry;
import dev.praetor.model.intention.IntentionQueryMatch;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.GatewayMethods;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * {@code GET /v1/internal/ui/gateway-services-nodes/<gateway>} and {@code gateway-intentions/<gateway>} (http-api.md
 * rows 156 and 157). Ignores filters.
 *
 * @param domains the agent's DNS domains
 */
record UiGateway(Api api, List<String> domains) {

    Reply<Response> services(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        ServiceSpecificRequest call = new ServiceSpecificRequestBuilder()
                .datacenter(common.datacenter(request))
                .options(common.options(request))
                .serviceName(gateway(request))
                .summarize(true)
                .build();
        return withFallback(
                request,
                api.call(GatewayMethods.GATEWAY_SERVICE_DUMP, call, request)
                        .map(response -> Response.json(JsonLists.encode(
                                        summaries(response.value().summarized(), call.datacenter()),
                                        LinkedServiceSummaryCodec.INSTANCE))
                                .with(QueryMetaHeaders.headers(response.value().meta()))));
    }

    Reply<Response> intentions(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        IntentionQueryMatch match = new IntentionQueryMatch(
                IntentionQueryMatch.DESTINATION,
                List.of(new IntentionMatchEntry("", "default", gateway(request))),
                false);
        IntentionQueryRequest call =
                new IntentionQueryRequest(common.datacenter(request), "", match, null, null, options);
        return withFallback(
                request,
                api.call(GatewayMethods.GATEWAY_INTENTIONS, call, request)
                        .map(response -> Response.json(JsonLists.encode(
                                        Objects.requireNonNullElse(
                                                response.value().intentions(), List.of()),
                                        IntentionCodec.INSTANCE))
                                .with(QueryMetaHeaders.headers(response.value().meta()))));
    }

    private static String gateway(Request request) {
        if (request.argument().isEmpty()) {
            throw new HttpError(400, "Missing gateway name");
        }
        return request.argumentText();
    }

    private Reply<Response> withFallback(Request request, Reply<Response> reply) {
        return QueryMetaHeaders.onFailure(
                reply.otherwise(cause -> GatewayFallback.emptyList(api, request, cause, QueryMetaHeaders::headers)));
    }

    private List<LinkedServiceSummary> summaries(IndexedServiceDump dump, String datacenter) {
        SortedMap<String, ServiceSummary> services = new TreeMap<>();
        Lists.orEmpty(dump.summaries()).forEach(summary -> services.put(summary.name(), summary));
        Map<String, Set<String>> addresses = new HashMap<>();
        for (ServiceInfo instance : Lists.orEmpty(dump.dump())) {
            GatewayService link = instance.gatewayService();
            if (link != null) {
                services.computeIfAbsent(
                        link.service().name(),
                        name -> new ServiceSummaryBuilder().name(name).build());
                addresses
                        .computeIfAbsent(link.service().name(), _ -> new LinkedHashSet<>())
                        .addAll(addresses(link, datacenter));
            }
        }
        List<LinkedServiceSummary> summaries = new ArrayList<>();
        services.forEach((name, service) ->
                summaries.add(LinkedServiceSummary.of(service, List.copyOf(addresses.getOrDefault(name, Set.of())))));
        return summaries;
    }

    private List<String> addresses(GatewayService link, String datacenter) {
        if (link.port() == 0) {
            return List.of();
        }
        Stream<String> hosts = link.hosts() != null && !link.hosts().isEmpty()
                ? link.hosts().stream()
                : domains.stream()
                        .filter(domain -> !domain.isEmpty())
                        .map(domain -> link.service().name() + ".ingress." + datacenter + "." + domain);
        return hosts.map(host -> (host.endsWith(".") ? host.substring(0, host.length() - 1) : host) + ":" + link.port())
                .toList();
    }
}
