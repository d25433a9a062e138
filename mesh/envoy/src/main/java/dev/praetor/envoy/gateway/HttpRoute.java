package dev.praetor.envoy.gateway;

import dev.praetor.base.Lists;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.outbound.RouteCheck;
import dev.praetor.envoy.outbound.RouteMatches;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Encoded;
import dev.praetor.envoy.type.EncodingException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatch;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatchHeader;
import dev.praetor.model.config.chain.ServiceRouteHTTPMatchQueryParam;
import dev.praetor.model.config.chain.ServiceRouteMatch;
import dev.praetor.model.config.entry.UpstreamLimits;
import dev.praetor.model.config.gateway.GatewayTLSSDSConfig;
import dev.praetor.model.config.gateway.HTTPMatch;
import dev.praetor.model.config.gateway.HTTPPathMatch;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.HTTPRouteRule;
import dev.praetor.model.config.gateway.HTTPService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An {@code http-route} config entry as encoded Envoy routes. A rule that is invalid responds with 503. */
record HttpRoute(String name, String datacenter) implements Derived<HttpRoute.Value> {
    /** @param problems why some rules do not forward requests */
    record Value(List<Rule> rules, List<String> problems) {}

    /** One match of a rule, with the properties that decide its precedence. */
    record Rule(int pathLength, int headers, int parameters, Encoded route) {
        static final Comparator<Rule> PRECEDENCE = Comparator.comparingInt(Rule::pathLength)
                .thenComparingInt(Rule::headers)
                .thenComparingInt(Rule::parameters)
                .reversed();
    }

    /** The parts of a route that the gateway's manifest depends on. Most changes to a route leave them equal. */
    record Outline(
            List<String> hostNames,
            List<Backend> services,
            @Nullable GatewayTLSSDSConfig certificate) {}

    record Backend(String name, @Nullable UpstreamLimits limits) {}

    private static final HTTPMatch ANY_REQUEST = new HTTPMatch(null, "", new HTTPPathMatch("prefix", "/"), null);

    Derived<List<String>> problems() {
        return new ProblemsOf(this);
    }

    Derived<Outline> outline() {
        return new OutlineOf(this);
    }

    @Override
    public Value compute(Reader reader) {
        List<Rule> rules = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        List<HTTPRouteRule> definitions =
                entry(reader).map(HTTPRouteConfigEntry::rules).orElse(List.of());
        awaitChains(reader, definitions);
        for (int index = 0; index < definitions.size(); index++) {
            HTTPRouteRule rule = definitions.get(index);
            Message action = Routes.unavailable(Routes.MATCH_ALL);
            try {
                action = RouteCheck.check(HttpActions.of(reader, rule, datacenter))
                        .encode(VirtualHosts.ROUTE_TYPE)
                        .decode();
            } catch (UnavailableException | EncodingException e) {
                if (UnavailableException.of(e).waiting()) {
                    throw e;
                }
                problems.add("Rules[" + index + "] responds with 503: " + e.getMessage());
            }
            List<HTTPMatch> matches = Lists.orEmpty(rule.matches());
            for (HTTPMatch match : matches.isEmpty() ? List.of(ANY_REQUEST) : matches) {
                try {
                    for (Message route : withOneSlash(action.with("match", RouteCheck.check(match(match))))) {
                        rules.add(new Rule(
                                match.path().value().length(),
                                Lists.orEmpty(match.headers()).size(),
                                Lists.orEmpty(match.query()).size(),
                                route.encode(VirtualHosts.ROUTE_TYPE)));
                    }
                } catch (UnavailableException | EncodingException e) {
                    problems.add("ignoring a match of Rules[" + index + "]: " + e.getMessage());
                }
            }
        }
        return new Value(List.copyOf(rules), List.copyOf(problems));
    }

    /**
     * Envoy replaces a prefix literally, so a trailing slash on only one side would be doubled or lost. Replacing
     * {@code /v1} with {@code /} would turn {@code /v1/a} into {@code //a}, and replacing {@code /} with {@code /api}
     * would turn {@code /a} into {@code /apia}. Two routes avoid that. A regular expression could do the same, but
     * Envoy limits its size.
     */
    private static List<Message> withOneSlash(Message route) {
        String prefix = route.string("match.prefix");
        String replacement = route.string("route.prefix_rewrite");
        if (prefix.isEmpty() || replacement.isEmpty() || prefix.endsWith("/") == replacement.endsWith("/")) {
            return List.of(route);
        }
        return replacement.endsWith("/")
                ? List.of(route.with("match.prefix", prefix + "/"), route)
                : List.of(
                        route.with("match.prefix", null).with("match.path", prefix),
                        route.with("route.prefix_rewrite", replacement + "/"));
    }

    /** Requests all chains at once. Waiting for one after another would build the earlier rules again for each. */
    private void awaitChains(Reader reader, List<HTTPRouteRule> rules) {
        UnavailableException waiting = null;
        for (HTTPRouteRule rule : rules) {
            for (HTTPService service : Lists.orEmpty(rule.services())) {
                try {
                    reader.get(Gateway.chain(service.name(), datacenter));
                } catch (UnavailableException e) {
                    waiting = e.waiting() ? e : waiting;
                }
            }
        }
        if (waiting != null) {
            throw waiting;
        }
    }

    private Optional<HTTPRouteConfigEntry> entry(Reader reader) {
        return Gateway.entry(reader, HTTPRouteConfigEntry.KIND, name, HTTPRouteConfigEntry.class);
    }

    private static Message match(HTTPMatch match) {
        HTTPPathMatch path = match.path();
        List<ServiceRouteHTTPMatchHeader> headers = Lists.orEmpty(match.headers()).stream()
                .map(header -> new ServiceRouteHTTPMatchHeader(
                        header.name(),
                        header.match().equals("present"),
                        valueIf("exact", header.match(), header.value()),
                        valueIf("prefix", header.match(), header.value()),
                        valueIf("suffix", header.match(), header.value()),
                        valueIf("regex", header.match(), header.value()),
                        header.invert() != null))
                .toList();
        List<ServiceRouteHTTPMatchQueryParam> parameters = Lists.orEmpty(match.query()).stream()
                .map(query -> new ServiceRouteHTTPMatchQueryParam(
                        query.name(),
                        query.match().equals("present"),
                        valueIf("exact", query.match(), query.value()),
                        valueIf("regex", query.match(), query.value())))
                .toList();
        Message converted = RouteMatches.of(new ServiceRouteMatch(new ServiceRouteHTTPMatch(
                valueIf("exact", path.match(), path.value()),
                valueIf("prefix", path.match(), path.value()),
                valueIf("regex", path.match(), path.value()),
                false,
                headers,
                parameters,
                match.method().isEmpty() ? List.of() : List.of(match.method()))));
        return converted.with(
                "headers",
                converted.messages("headers").stream()
                        .map(HttpRoute::includingMissing)
                        .toList());
    }

    /** Without this, Envoy's inverted pattern would not match a request that lacks the header. */
    private static Message includingMissing(Message header) {
        boolean invertedPattern = Boolean.TRUE.equals(header.get("invert_match")) && header.get("string_match") != null;
        return header.withIf(invertedPattern, "treat_missing_header_as_empty", true);
    }

    private static String valueIf(String expectedType, String type, String value) {
        return type.equals(expectedType) ? value : "";
    }

    private record ProblemsOf(HttpRoute route) implements Derived<List<String>> {
        @Override
        public List<String> compute(Reader reader) {
            return reader.get(route).problems();
        }
    }

    private record OutlineOf(HttpRoute route) implements Derived<Outline> {
        @Override
        public Outline compute(Reader reader) {
            Optional<HTTPRouteConfigEntry> entry = route.entry(reader);
            List<HTTPService> services =
                    entry.map(HTTPRouteConfigEntry::services).orElse(List.of());
            return new Outline(
                    entry.map(HTTPRouteConfigEntry::hostnames).orElse(List.of()),
                    services.stream()
                            .map(service -> new Backend(service.name(), service.limits()))
                            .distinct()
                            .sorted(Comparator.comparing(Backend::name))
                            .toList(),
                    services.stream()
                            .map(HTTPService::certificate)
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(null));
        }
    }
}
