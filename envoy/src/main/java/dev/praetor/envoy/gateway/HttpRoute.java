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
import dev.praetor.model.config.gateway.HTTPMatch;
import dev.praetor.model.config.gateway.HTTPPathMatch;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.HTTPRouteRule;
import dev.praetor.model.config.gateway.HTTPService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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
    record Outline(List<String> hostNames, List<String> services, List<String> problems) {}

    private static final HTTPMatch ANY_REQUEST = new HTTPMatch(null, "", new HTTPPathMatch("prefix", "/"), null);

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
                    rules.add(new Rule(
                            match.path().value().length(),
                            Lists.orEmpty(match.headers()).size(),
                            Lists.orEmpty(match.query()).size(),
                            action.with("match", RouteCheck.check(match(match))).encode(VirtualHosts.ROUTE_TYPE)));
                } catch (UnavailableException | EncodingException e) {
                    problems.add("ignoring a match of Rules[" + index + "]: " + e.getMessage());
                }
            }
        }
        return new Value(List.copyOf(rules), List.copyOf(problems));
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
                        false))
                .toList();
        List<ServiceRouteHTTPMatchQueryParam> parameters = Lists.orEmpty(match.query()).stream()
                .map(query -> new ServiceRouteHTTPMatchQueryParam(
                        query.name(),
                        query.match().equals("present"),
                        valueIf("exact", query.match(), query.value()),
                        valueIf("regex", query.match(), query.value())))
                .toList();
        return RouteMatches.of(new ServiceRouteMatch(new ServiceRouteHTTPMatch(
                valueIf("exact", path.match(), path.value()),
                valueIf("prefix", path.match(), path.value()),
                valueIf("regex", path.match(), path.value()),
                false,
                headers,
                parameters,
                match.method().isEmpty() ? List.of() : List.of(match.method()))));
    }

    private static String valueIf(String expectedType, String type, String value) {
        return type.equals(expectedType) ? value : "";
    }

    private record OutlineOf(HttpRoute route) implements Derived<Outline> {
        @Override
        public Outline compute(Reader reader) {
            Optional<HTTPRouteConfigEntry> entry = route.entry(reader);
            List<String> services = entry.map(HTTPRouteConfigEntry::rules).orElse(List.of()).stream()
                    .flatMap(rule -> Lists.orEmpty(rule.services()).stream())
                    .map(HTTPService::name)
                    .distinct()
                    .sorted()
                    .toList();
            return new Outline(
                    entry.map(HTTPRouteConfigEntry::hostnames).orElse(List.of()),
                    services,
                    reader.get(route).problems());
        }
    }
}
