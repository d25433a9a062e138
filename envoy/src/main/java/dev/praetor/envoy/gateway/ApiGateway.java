package dev.praetor.envoy.gateway;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.outbound.UpstreamSettings;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Encoded;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.Meter;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.APIGatewayListener;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.TCPRouteConfigEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/** Adds the resources of an API gateway, for the routes that the servers have bound to its listeners. */
public final class ApiGateway {
    private static final UpstreamSettings UPSTREAM = UpstreamSettings.defaults("", "");

    /** What a manifest holds for each of a route's services and hosts, on every listener. */
    private static final long REFERENCE_BYTES = 64;

    /** The size of a virtual host's key and of its place in a graph, without the names. */
    private static final long HOST_BYTES = 512;

    private final Gateway gateway;
    private final Reader reader;

    private ApiGateway(Gateway gateway) {
        this.gateway = gateway;
        this.reader = gateway.reader();
    }

    public static void add(Gateway gateway) {
        new ApiGateway(gateway).add();
    }

    /** Listeners may share a port if they differ only in their names. */
    private void add() {
        Map<String, List<ResourceReference>> bound = new HashMap<>();
        Gateway.entry(reader, BoundAPIGatewayConfigEntry.KIND, gateway.name(), BoundAPIGatewayConfigEntry.class)
                .ifPresent(entry -> Lists.orEmpty(entry.listeners())
                        .forEach(listener -> bound.put(listener.name(), Lists.orEmpty(listener.routes()))));
        Map<Integer, List<APIGatewayListener>> byPort = reader.get(new Listeners(gateway.name())).stream()
                .collect(Collectors.groupingBy(APIGatewayListener::port, TreeMap::new, Collectors.toList()));
        byPort.values().forEach(listeners -> {
            APIGatewayListener first = listeners.getFirst();
            String kind = first.protocol().equals("tcp") ? TCPRouteConfigEntry.KIND : HTTPRouteConfigEntry.KIND;
            List<String> routes = listeners.stream()
                    .flatMap(listener -> bound.getOrDefault(listener.name(), List.of()).stream())
                    .filter(route -> route.kind().equals(kind))
                    .map(ResourceReference::name)
                    .distinct()
                    .toList();
            if (!routes.isEmpty()) {
                gateway.manifest()
                        .attempt(
                                "listener " + GoQuote.quote(first.name()),
                                Set.of(ResourceType.values()),
                                () -> add(first, routes));
            }
        });
    }

    private void add(APIGatewayListener listener, List<String> routes) {
        ApiCertificates certificates = new ApiCertificates(gateway.name(), listener);
        if (!certificates.addTo(gateway)) {
            return;
        }
        if (listener.protocol().equals("tcp")) {
            Gateway.entry(reader, TCPRouteConfigEntry.KIND, routes.getFirst(), TCPRouteConfigEntry.class)
                    .flatMap(route -> Lists.orEmpty(route.services()).stream().findFirst())
                    .ifPresent(service -> {
                        gateway.addUpstream(service.name(), UPSTREAM);
                        gateway.listenOnPort(
                                service.name(),
                                listener.port(),
                                new Body(certificates, service.name(), EdgeFilters.of(gateway)));
                    });
            return;
        }
        Map<String, List<HttpRoute>> byHost = new TreeMap<>();
        UnavailableException waiting = null;
        for (String name : routes) {
            try {
                addRoute(listener, new HttpRoute(name, gateway.datacenter()), byHost);
            } catch (UnavailableException e) {
                waiting = e.waiting() ? e : waiting;
                gateway.manifest().attempt("http-route " + GoQuote.quote(name), Gateway.BACKEND_TYPES, () -> {
                    throw e;
                });
            }
        }
        gateway.listenOnPort("http", listener.port(), new Body(certificates, "", EdgeFilters.of(gateway)));
        // While a route is loading, Envoy keeps the routes that it has.
        if (waiting == null) {
            Meter.charge(byHost.size()
                    * (HOST_BYTES + gateway.name().length() + listener.name().length()));
            List<Derived<Encoded>> hosts = new ArrayList<>();
            byHost.forEach((host, hostRoutes) -> hosts.add(
                    new Host(gateway.name() + "-" + listener.name(), host, listener.port(), List.copyOf(hostRoutes))));
            gateway.manifest().add(new VirtualHosts(String.valueOf(listener.port()), List.copyOf(hosts)));
        }
    }

    private void addRoute(APIGatewayListener listener, HttpRoute route, Map<String, List<HttpRoute>> byHost) {
        HttpRoute.Outline outline = reader.get(route.outline());
        Meter.charge(REFERENCE_BYTES
                * (outline.services().size() + outline.hostNames().size()));
        outline.problems()
                .forEach(problem ->
                        gateway.manifest().warn("http-route " + GoQuote.quote(route.name()) + ": " + problem));
        outline.services().forEach(service -> gateway.addUpstream(service, UPSTREAM));
        hostNames(listener.hostname(), outline.hostNames())
                .forEach(host ->
                        byHost.computeIfAbsent(host, _ -> new ArrayList<>()).add(route));
    }

    /** Returns the host names of a route that a listener accepts, in lower case. */
    private static List<String> hostNames(String listenerHost, List<String> routeHosts) {
        String pattern = listenerHost.isEmpty() ? "*" : listenerHost.toLowerCase(Locale.ROOT);
        if (routeHosts.isEmpty()) {
            return List.of(pattern);
        }
        return routeHosts.stream()
                .map(host -> host.toLowerCase(Locale.ROOT))
                .filter(host -> pattern.startsWith("*") ? host.endsWith(pattern.substring(1)) : host.equals(pattern))
                .distinct()
                .toList();
    }

    /** The listeners alone, because the entry's status changes with its routes. */
    private record Listeners(String gateway) implements Derived<List<APIGatewayListener>> {
        @Override
        public List<APIGatewayListener> compute(Reader reader) {
            return Gateway.entry(reader, APIGatewayConfigEntry.KIND, gateway, APIGatewayConfigEntry.class)
                    .map(APIGatewayConfigEntry::listeners)
                    .orElse(List.of());
        }
    }

    /** @param tcpService the destination of a TCP listener; empty for an HTTP listener */
    private record Body(ApiCertificates certificates, String tcpService, EdgeFilters filters)
            implements Derived<ListenerBody> {
        @Override
        public ListenerBody compute(Reader reader) {
            String port = String.valueOf(certificates.listener().port());
            Function<String, Message> chain = statName ->
                    tcpService.isEmpty() ? filters.http("http", statName, port) : filters.tcp(reader, tcpService);
            return certificates.required()
                    ? filters.listener(certificates.filterChains(reader, chain), true)
                    : filters.listener(List.of(chain.apply(port)), false);
        }
    }

    /** The rules of all routes for one host name, the most specific first. */
    private record Host(String prefix, String hostName, int port, List<HttpRoute> routes) implements Derived<Encoded> {
        @Override
        public Encoded compute(Reader reader) {
            CRC32 digest = new CRC32();
            digest.update(hostName.getBytes(StandardCharsets.UTF_8));
            List<Encoded> rules = routes.stream()
                    .flatMap(route -> reader.get(route).rules().stream())
                    .sorted(HttpRoute.Rule.PRECEDENCE)
                    .map(HttpRoute.Rule::route)
                    .toList();
            return VirtualHosts.host(prefix + "-" + Long.toHexString(digest.getValue()), List.of(hostName), port)
                    .with("routes", rules)
                    .encode(VirtualHosts.HOST_TYPE);
        }
    }
}
