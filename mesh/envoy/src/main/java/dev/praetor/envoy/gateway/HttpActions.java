package dev.praetor.envoy.gateway;

import dev.praetor.base.Lists;
import dev.praetor.envoy.outbound.ChainRoutes;
import dev.praetor.envoy.outbound.Chains;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.config.entry.HTTPHeaderModifiers;
import dev.praetor.model.config.gateway.HTTPFilters;
import dev.praetor.model.config.gateway.HTTPHeaderFilter;
import dev.praetor.model.config.gateway.HTTPRouteRule;
import dev.praetor.model.config.gateway.HTTPService;
import dev.praetor.model.config.gateway.TimeoutFilter;
import dev.praetor.model.config.gateway.URLRewrite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts the services and filters of an HTTP route's rule. Splitters and resolvers apply, but routers do not. */
final class HttpActions {
    private static final int TOTAL_WEIGHT = 10_000;

    private HttpActions() {}

    /** Returns a route without a match. */
    static Message of(Reader reader, HTTPRouteRule rule, String datacenter) {
        List<HTTPService> services = Lists.orEmpty(rule.services());
        if (services.isEmpty()) {
            throw UnavailableException.failed("the rule has no services");
        }
        if (services.size() > 1) {
            return route(split(reader, HTTPService.withEffectiveWeights(services), datacenter), rule.filters())
                    .withAll(headers(
                            Lists.orEmpty(rule.filters().headers()),
                            Lists.orEmpty(rule.responseFilters().headers())));
        }
        HTTPService service = services.getFirst();
        URLRewrite rewrite = service.filters().urlRewrite();
        return route(forward(reader, service, datacenter), rule.filters())
                .withAll(headers(
                        Lists.concat(
                                Lists.orEmpty(rule.filters().headers()),
                                Lists.orEmpty(service.filters().headers())),
                        Lists.concat(
                                Lists.orEmpty(rule.responseFilters().headers()),
                                Lists.orEmpty(service.responseFilters().headers()))))
                .withIf(rewrite != null, "route.prefix_rewrite", rewrite == null ? null : rewrite.path());
    }

    private static Message forward(Reader reader, HTTPService service, String datacenter) {
        CompiledDiscoveryChain chain = Chains.read(reader, Gateway.chain(service.name(), datacenter));
        return ChainRoutes.action(chain, Chains.defaultNode(chain));
    }

    private static Message route(Message action, HTTPFilters filters) {
        TimeoutFilter timeouts =
                Objects.requireNonNullElse(filters.timeoutFilter(), new TimeoutFilter(Duration.ZERO, Duration.ZERO));
        return Message.of(
                "route",
                action.with(
                                "prefix_rewrite",
                                filters.urlRewrite() == null
                                        ? null
                                        : filters.urlRewrite().path())
                        .with("timeout", ChainRoutes.timeout(timeouts.requestTimeout()))
                        .with("idle_timeout", ChainRoutes.timeout(timeouts.idleTimeout()))
                        .with(
                                "retry_policy",
                                filters.retryFilter() == null ? null : ChainRoutes.retryPolicy(filters.retryFilter())));
    }

    /** A service with a splitter divides its share further. */
    private static Message split(Reader reader, List<HTTPService> services, String datacenter) {
        double total = services.stream().mapToDouble(HTTPService::share).sum();
        List<Message> clusters = new ArrayList<>();
        for (HTTPService service : services) {
            if (service.share() == 0) {
                continue;
            }
            Message action = forward(reader, service, datacenter);
            List<Message> targets = action.get("cluster") == null
                    ? action.messages("weighted_clusters.clusters")
                    : List.of(Message.of("name", action.string("cluster")).with("weight", TOTAL_WEIGHT));
            Message headers = headers(
                    Lists.orEmpty(service.filters().headers()),
                    Lists.orEmpty(service.responseFilters().headers()));
            for (Message target : targets) {
                double weight = ((Number) Objects.requireNonNull(target.get("weight"))).doubleValue();
                clusters.add(
                        append(target, headers).with("weight", (int) Math.round(weight * service.share() / total)));
            }
        }
        return Message.of("weighted_clusters.clusters", clusters);
    }

    private static Message append(Message target, Message repeatedFields) {
        Message merged = target;
        for (String field : repeatedFields.fields().keySet()) {
            merged = merged.with(
                    field,
                    Stream.of(target.get(field), repeatedFields.get(field))
                            .flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.empty())
                            .toList());
        }
        return merged;
    }

    private static Message headers(List<HTTPHeaderFilter> request, List<HTTPHeaderFilter> response) {
        return ChainRoutes.headers("request", merge(request)).withAll(ChainRoutes.headers("response", merge(response)));
    }

    private static HTTPHeaderModifiers merge(List<HTTPHeaderFilter> filters) {
        Map<String, String> add = new TreeMap<>();
        Map<String, String> set = new TreeMap<>();
        List<String> remove = new ArrayList<>();
        for (HTTPHeaderFilter filter : filters) {
            add.putAll(Objects.requireNonNullElse(filter.add(), Map.of()));
            set.putAll(Objects.requireNonNullElse(filter.set(), Map.of()));
            remove.addAll(Lists.orEmpty(filter.remove()));
        }
        return new HTTPHeaderModifiers(add, set, List.copyOf(remove));
    }
}
