package dev.praetor.envoy.outbound;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.common.MeshEntry;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryGraphNode;
import dev.praetor.model.chain.DiscoveryRoute;
import dev.praetor.model.chain.DiscoverySplit;
import dev.praetor.model.config.chain.CookieConfig;
import dev.praetor.model.config.chain.HashPolicy;
import dev.praetor.model.config.chain.LoadBalancer;
import dev.praetor.model.config.chain.ServiceRoute;
import dev.praetor.model.config.chain.ServiceRouteDestination;
import dev.praetor.model.config.chain.ServiceSplit;
import dev.praetor.model.config.entry.HTTPHeaderModifiers;
import dev.praetor.model.config.entry.MeshConfigEntry;
import dev.praetor.model.config.gateway.RetryFilter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The route configuration of an HTTP upstream that has a router, splitter or resolver. */
public record ChainRoutes(String name, Input.Chain chain) implements ResourceKey {

    /** Envoy's weights are integers, and a split has two decimal places. */
    private static final float WEIGHT_SCALE = 100;

    @Override
    public ResourceType type() {
        return ResourceType.ROUTE;
    }

    @Override
    public Resource compute(Reader reader) {
        return Resource.of(
                this,
                Routes.configuration(name, name, routes(Chains.read(reader, chain)))
                        .withAll(validation(reader)));
    }

    /**
     * Returns the routes of a chain, of which the last matches every request. A route that Envoy would reject responds
     * with 503, or is omitted if its match is invalid.
     */
    public static List<Message> routes(CompiledDiscoveryChain compiled) {
        DiscoveryGraphNode start = compiled.node(compiled.startNode());
        if (!start.type().equals(DiscoveryGraphNode.ROUTER)) {
            return List.of(
                    ifValid(defaultRoute(compiled, start)).orElseGet(() -> Routes.unavailable(Routes.MATCH_ALL)));
        }
        // Routes to the same node share its action, which can list many splits.
        Map<String, Optional<Message>> actions = new HashMap<>();
        List<Message> routes = new ArrayList<>();
        for (DiscoveryRoute step : Lists.orEmpty(start.routes())) {
            Message route = route(Objects.requireNonNullElse(step.definition(), new ServiceRoute(null, null)));
            Optional<Message> action =
                    actions.computeIfAbsent(step.nextNode(), next -> ifValid(action(compiled, compiled.node(next))));
            if (action.isPresent() && ifValid(route).isPresent()) {
                routes.add(route.with("route", route.message("route").withAll(action.get())));
            } else {
                ifValid(route.message("match")).map(Routes::unavailable).ifPresent(routes::add);
            }
        }
        return List.copyOf(routes);
    }

    private static Optional<Message> ifValid(Message part) {
        return RouteCheck.error(part).isEmpty() ? Optional.of(part) : Optional.empty();
    }

    /** The key of the reasons why some routes of a chain do not forward requests. */
    record Problems(Input.Chain chain) implements Derived<List<String>> {
        @Override
        public List<String> compute(Reader reader) {
            CompiledDiscoveryChain compiled = Chains.read(reader, chain);
            DiscoveryGraphNode start = compiled.node(compiled.startNode());
            List<DiscoveryRoute> steps = Lists.orEmpty(start.routes());
            Stream<DiscoveryGraphNode> targets = steps.isEmpty()
                    ? Stream.of(start)
                    : steps.stream().map(DiscoveryRoute::nextNode).distinct().map(compiled::node);
            return Stream.concat(
                            steps.stream()
                                    .flatMap(step -> Stream.ofNullable(step.definition()))
                                    .map(ChainRoutes::route),
                            targets.map(node -> action(compiled, node)))
                    .flatMap(part -> RouteCheck.error(part).stream())
                    .distinct()
                    .toList();
        }
    }

    /** Returns the field that makes Envoy reject routes to unknown clusters, if the mesh entry asks for it. */
    public static Message validation(Reader reader) {
        return Message.EMPTY.withIf(
                MeshEntry.read(reader).filter(MeshConfigEntry::validateClusters).isPresent(),
                "validate_clusters",
                true);
    }

    private static Message defaultRoute(CompiledDiscoveryChain compiled, DiscoveryGraphNode start) {
        Duration requestTimeout =
                start.resolver() == null ? Duration.ZERO : start.resolver().requestTimeout();
        return Message.of("match", Routes.MATCH_ALL)
                .with("route", action(compiled, start).with("timeout", timeout(requestTimeout)));
    }

    /** Returns a router's route without its clusters. */
    public static Message route(ServiceRoute definition) {
        Message route = Message.of("match", RouteMatches.of(definition.match()));
        ServiceRouteDestination destination = definition.destination();
        if (destination == null) {
            return route;
        }
        return route.with("route.prefix_rewrite", destination.prefixRewrite())
                .with("route.timeout", timeout(destination.requestTimeout()))
                .with("route.idle_timeout", timeout(destination.idleTimeout()))
                .with("route.retry_policy", retryPolicy(destination))
                .withAll(headers("request", destination.requestHeaders()))
                .withAll(headers("response", destination.responseHeaders()));
    }

    public static Message action(CompiledDiscoveryChain compiled, DiscoveryGraphNode node) {
        Message action = node.type().equals(DiscoveryGraphNode.SPLITTER)
                ? Message.of(
                        "weighted_clusters.clusters",
                        Lists.orEmpty(node.splits()).stream()
                                .map(split -> weighted(compiled, split))
                                .toList())
                : Message.of("cluster", cluster(compiled, node));
        return action.with("hash_policy", hashPolicies(node.loadBalancer()));
    }

    private static Message weighted(CompiledDiscoveryChain compiled, DiscoverySplit split) {
        Message weighted = Message.of("name", cluster(compiled, compiled.node(split.nextNode())))
                .with("weight", (int) (split.weight() * WEIGHT_SCALE));
        ServiceSplit definition = split.definition();
        return definition == null
                ? weighted
                : weighted.withAll(headers("request", definition.requestHeaders()))
                        .withAll(headers("response", definition.responseHeaders()));
    }

    private static String cluster(CompiledDiscoveryChain compiled, DiscoveryGraphNode node) {
        return Names.cluster(compiled, Chains.resolver(compiled, node).target());
    }

    /** In a config entry, zero selects Envoy's default and a negative value disables the timeout. */
    public static @Nullable Duration timeout(Duration configured) {
        if (configured.isZero()) {
            return null;
        }
        return configured.isNegative() ? Duration.ZERO : EnvoyRanges.capped(configured);
    }

    private static @Nullable Message retryPolicy(ServiceRouteDestination destination) {
        return retryPolicy(new RetryFilter(
                destination.numRetries(),
                destination.retryOn(),
                destination.retryOnStatusCodes(),
                destination.retryOnConnectFailure()));
    }

    /** Returns null if the filter asks for no retries. */
    public static @Nullable Message retryPolicy(RetryFilter retries) {
        List<Integer> statusCodes = Lists.orEmpty(retries.retryOnStatusCodes()).stream()
                .filter(code -> code >= 0)
                .toList();
        Set<String> conditions = new LinkedHashSet<>(Lists.orEmpty(retries.retryOn()));
        if (retries.retryOnConnectFailure()) {
            conditions.add("connect-failure");
        }
        if (!statusCodes.isEmpty()) {
            conditions.add("retriable-status-codes");
        }
        if (conditions.isEmpty() && retries.numRetries() == 0) {
            return null;
        }
        return Message.of("retry_on", String.join(",", conditions))
                .with("num_retries", EnvoyRanges.count(retries.numRetries()))
                .with("retriable_status_codes", statusCodes);
    }

    public static Message headers(String direction, @Nullable HTTPHeaderModifiers modifiers) {
        if (modifiers == null) {
            return Message.EMPTY;
        }
        List<Message> additions = Stream.concat(
                        headerOptions(modifiers.add(), "APPEND_IF_EXISTS_OR_ADD"),
                        headerOptions(modifiers.set(), "OVERWRITE_IF_EXISTS_OR_ADD"))
                .toList();
        return Message.of(direction + "_headers_to_add", additions)
                .with(direction + "_headers_to_remove", modifiers.remove());
    }

    private static Stream<Message> headerOptions(@Nullable Map<String, String> headers, String action) {
        return Objects.requireNonNullElse(headers, Map.<String, String>of()).entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(header -> Message.of("header.key", header.getKey())
                        .with("header.value", header.getValue())
                        .with("append_action", action));
    }

    public static List<Message> hashPolicies(@Nullable LoadBalancer balancer) {
        if (balancer == null
                || !(balancer.policy().equals("ring_hash") || balancer.policy().equals("maglev"))) {
            return List.of();
        }
        return Lists.orEmpty(balancer.hashPolicies()).stream()
                .filter(ChainRoutes::canApply)
                .map(policy -> hashSource(policy).with("terminal", policy.terminal()))
                .toList();
    }

    /** Envoy rejects a policy without a source, and the name of a header that no request can have. */
    private static boolean canApply(HashPolicy policy) {
        return policy.sourceIp() || (!policy.field().isEmpty() && EnvoyRanges.isHeaderText(policy.fieldValue()));
    }

    private static Message hashSource(HashPolicy policy) {
        if (policy.sourceIp()) {
            return Message.of("connection_properties.source_ip", true);
        }
        return switch (policy.field()) {
            case "header" -> Message.of("header.header_name", policy.fieldValue());
            case "query_parameter" -> Message.of("query_parameter.name", policy.fieldValue());
            case "cookie" -> Message.of("cookie", cookie(policy.cookieConfig()).with("name", policy.fieldValue()));
            default ->
                throw UnavailableException.failed("unsupported hash policy field " + GoQuote.quote(policy.field()));
        };
    }

    /** With a TTL, Envoy sets a missing cookie; a TTL of zero makes it a session cookie. */
    private static Message cookie(@Nullable CookieConfig config) {
        if (config == null) {
            return Message.EMPTY;
        }
        return Message.of("path", config.path())
                .withIf(config.ttl().isPositive(), "ttl", EnvoyRanges.capped(config.ttl()))
                .withIf(config.session(), "ttl", Duration.ZERO);
    }
}
