package dev.praetor.envoy.gateway;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Encoded;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.Meter;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.UpstreamLimits;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.APIGatewayListener;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.config.gateway.GatewayTLSConfig;
import dev.praetor.model.config.gateway.GatewayTLSSDSConfig;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.ListenerTls;
import dev.praetor.model.config.gateway.TCPRouteConfigEntry;
import dev.praetor.model.config.gateway.TCPService;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** Adds the resources of an API gateway, for the routes that the servers have bound to its listeners. */
public final class ApiGateway {
    /** What a manifest holds for each of a route's services and hosts, on every listener. */
    private static final long REFERENCE_BYTES = 64;

    /** The size of a virtual host's key and of its place in a graph, without the names. */
    private static final long HOST_BYTES = 512;

    private final Gateway gateway;
    private final Reader reader;
    private final Options options;
    private final ServerHeader serverHeader;
    private final ApiLimits services = new ApiLimits();

    private ApiGateway(Gateway gateway) {
        this.gateway = gateway;
        this.reader = gateway.reader();
        this.options = reader.get(new OptionsOf(gateway.name()));
        this.serverHeader = ServerHeader.of(gateway);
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
        Map<Integer, List<APIGatewayListener>> byPort = options.listeners().stream()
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
                                () -> new Listener(first).add(routes));
            }
        });
        services.addTo(gateway, options.defaults());
    }

    /** Collects the routes of one port. */
    private final class Listener {
        private final APIGatewayListener listener;
        private final ListenerTls tls;
        private final Map<String, List<HttpRoute>> byHost = new TreeMap<>();
        private final SortedSet<String> hostNames = new TreeSet<>();
        private final Map<String, GatewayTLSSDSConfig> certificates = new TreeMap<>();

        Listener(APIGatewayListener listener) {
            this.listener = listener;
            this.tls = ListenerTls.of(options.tls(), listener.tls());
        }

        void add(List<String> routes) {
            if (!ApiCertificates.addTo(gateway, listener.name(), tls)) {
                return;
            }
            if (listener.protocol().equals("tcp")) {
                Gateway.entry(reader, TCPRouteConfigEntry.KIND, routes.getFirst(), TCPRouteConfigEntry.class)
                        .flatMap(route ->
                                Lists.orEmpty(route.services()).stream().findFirst())
                        .ifPresent(this::addTcp);
            } else {
                addHttp(routes);
            }
        }

        private void addTcp(TCPService service) {
            addCertificate(service.certificate(), List.of(ApiCertificates.ANY_HOST));
            services.add(service.name(), service.limits());
            gateway.listenOnPort(service.name(), listener.port(), body(service.name()));
        }

        private void addHttp(List<String> routes) {
            UnavailableException waiting = null;
            for (String name : routes) {
                try {
                    addRoute(new HttpRoute(name, gateway.datacenter()));
                } catch (UnavailableException e) {
                    waiting = e.waiting() ? e : waiting;
                    gateway.manifest().attempt("http-route " + GoQuote.quote(name), Gateway.BACKEND_TYPES, () -> {
                        throw e;
                    });
                }
            }
            gateway.listenOnPort(listener.protocol(), listener.port(), body(""));
            // While a route is loading, Envoy keeps the routes that it has.
            if (waiting == null) {
                Meter.charge(byHost.size()
                        * (HOST_BYTES
                                + gateway.name().length()
                                + listener.name().length()));
                List<Derived<Encoded>> hosts = new ArrayList<>();
                Domains domains = new Domains(byHost.keySet(), listener.port());
                byHost.forEach((host, hostRoutes) -> hosts.add(new Host(
                        gateway.name() + "-" + listener.name(),
                        host,
                        domains.claim(List.of(host)),
                        List.copyOf(hostRoutes),
                        serverHeader)));
                gateway.manifest().add(new VirtualHosts(String.valueOf(listener.port()), List.copyOf(hosts)));
            }
        }

        /** Adds the host names first, so that the listener's certificates stay the same while the route's services load. */
        private void addRoute(HttpRoute route) {
            HttpRoute.Outline outline = reader.get(route.outline());
            Meter.charge(REFERENCE_BYTES
                    * (outline.services().size() + outline.hostNames().size()));
            List<String> hosts = hostNames(listener.hostname(), outline.hostNames());
            addCertificate(outline.certificate(), hosts);
            hostNames.addAll(hosts);
            reader.get(route.problems())
                    .forEach(problem ->
                            gateway.manifest().warn("http-route " + GoQuote.quote(route.name()) + ": " + problem));
            outline.services().forEach(service -> services.add(service.name(), service.limits()));
            hosts.forEach(
                    host -> byHost.computeIfAbsent(host, _ -> new ArrayList<>()).add(route));
        }

        /** Rejects the route rather than serving it without its certificate, or changing another route's. */
        private void addCertificate(@Nullable GatewayTLSSDSConfig own, List<String> hosts) {
            if (own == null) {
                return;
            }
            if (!tls.terminatesTls()) {
                throw UnavailableException.failed(
                        "it has TLS.SDS, but listener " + GoQuote.quote(listener.name()) + " does not terminate TLS");
            }
            GatewayTLSSDSConfig merged = tls.sds().overriddenBy(own);
            ServerTls.requireComplete(merged);
            for (String host : hosts) {
                if (!certificates.getOrDefault(host, merged).equals(merged)) {
                    throw UnavailableException.failed(
                            "its TLS.SDS conflicts with that of another route for the host " + GoQuote.quote(host));
                }
            }
            hosts.forEach(host -> certificates.put(host, merged));
        }

        /** Is empty without a wildcard override, so that a new route usually leaves the listener unchanged. */
        private List<String> shieldedHosts() {
            return certificates.keySet().stream().anyMatch(host -> host.startsWith(ApiCertificates.ANY_HOST))
                    ? hostNames.stream()
                            .filter(host -> !certificates.containsKey(host))
                            .toList()
                    : List.of();
        }

        private Body body(String tcpService) {
            Input.Leaf leaf = tls.enabled() && !tls.usesSds()
                    ? new Input.Leaf(gateway.name(), LeafNames.ofApiGateway(gateway, hostNames))
                    : new Input.Leaf(gateway.name());
            int headerLimit = Math.min(
                    Objects.requireNonNullElse(listener.maxRequestHeadersKb(), 0),
                    ServiceConfigEntry.MAX_REQUEST_HEADERS_KB);
            return new Body(
                    listener.port(),
                    new ApiCertificates(tls, listener.protocol(), leaf, certificates, shieldedHosts()),
                    tcpService,
                    EdgeFilters.of(gateway),
                    serverHeader.managerFields().withIf(headerLimit > 0, "max_request_headers_kb", headerLimit));
        }
    }

    /** Returns the host names of a route that a listener accepts, in lower case. */
    private static List<String> hostNames(String listenerHost, List<String> routeHosts) {
        String pattern = listenerHost.isEmpty() ? "*" : listenerHost.toLowerCase(Locale.ROOT);
        return (routeHosts.isEmpty() ? List.of(pattern) : routeHosts)
                .stream()
                        .filter(EnvoyRanges::isHeaderText)
                        .map(host -> host.toLowerCase(Locale.ROOT))
                        .filter(host ->
                                pattern.startsWith("*") ? host.endsWith(pattern.substring(1)) : host.equals(pattern))
                        .distinct()
                        .toList();
    }

    /** The gateway's entry without its status, which changes with its routes. */
    private record Options(
            List<APIGatewayListener> listeners,
            @Nullable GatewayTLSConfig tls,
            @Nullable UpstreamLimits defaults) {}

    private record OptionsOf(String gateway) implements Derived<Options> {
        @Override
        public Options compute(Reader reader) {
            return Gateway.entry(reader, APIGatewayConfigEntry.KIND, gateway, APIGatewayConfigEntry.class)
                    .map(entry -> new Options(Lists.orEmpty(entry.listeners()), entry.tls(), entry.defaults()))
                    .orElse(new Options(List.of(), null, null));
        }
    }

    /**
     * @param tcpService the destination of a TCP listener; empty for an HTTP listener
     * @param managerFields more fields of the HTTP connection manager
     */
    private record Body(
            int port, ApiCertificates certificates, String tcpService, EdgeFilters filters, Message managerFields)
            implements Derived<ListenerBody> {
        @Override
        public ListenerBody compute(Reader reader) {
            String routes = String.valueOf(port);
            Function<String, Message> chain = statName -> tcpService.isEmpty()
                    ? filters.http(certificates.protocol(), statName, routes, managerFields)
                    : filters.tcp(reader, tcpService, statName);
            if (certificates.config().terminatesTls()) {
                return filters.listener(certificates.filterChains(reader, chain), true);
            }
            Message plain = tcpService.isEmpty() ? chain.apply(routes) : filters.tcp(reader, tcpService);
            return filters.listener(List.of(plain), false);
        }
    }

    /** The rules of all routes for one host name, the most specific first. */
    private record Host(
            String prefix, String hostName, List<String> domains, List<HttpRoute> routes, ServerHeader serverHeader)
            implements Derived<Encoded> {
        @Override
        public Encoded compute(Reader reader) {
            CRC32 digest = new CRC32();
            digest.update(hostName.getBytes(StandardCharsets.UTF_8));
            List<Encoded> rules = routes.stream()
                    .flatMap(route -> reader.get(route).rules().stream())
                    .sorted(HttpRoute.Rule.PRECEDENCE)
                    .map(HttpRoute.Rule::route)
                    .toList();
            return serverHeader
                    .applyTo(VirtualHosts.host(prefix + "-" + Long.toHexString(digest.getValue()), domains))
                    .with("routes", rules)
                    .encode(VirtualHosts.HOST_TYPE);
        }
    }
}
