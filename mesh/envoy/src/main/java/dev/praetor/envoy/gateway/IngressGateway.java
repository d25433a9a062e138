package dev.praetor.envoy.gateway;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.input.WildcardService;
import dev.praetor.envoy.outbound.ChainRoutes;
import dev.praetor.envoy.outbound.Chains;
import dev.praetor.envoy.outbound.RouteCheck;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Encoded;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.gateway.GatewayTLSSDSConfig;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntry;
import dev.praetor.model.config.gateway.IngressListener;
import dev.praetor.model.config.gateway.IngressService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Adds the resources of an ingress gateway. */
public final class IngressGateway {
    private static final String WILDCARD = "*";

    private final Gateway gateway;
    private final IngressGatewayConfigEntry entry;

    private IngressGateway(Gateway gateway, IngressGatewayConfigEntry entry) {
        this.gateway = gateway;
        this.entry = entry;
    }

    public static void add(Gateway gateway) {
        Gateway.entry(gateway.reader(), Proxy.INGRESS_GATEWAY, gateway.name(), IngressGatewayConfigEntry.class)
                .ifPresent(entry -> new IngressGateway(gateway, entry).add());
    }

    /** The first cluster with a name wins, so a service has the limits of its listener with the lowest port. */
    private void add() {
        Input.Leaf leaf = new Input.Leaf(gateway.name(), dnsNames());
        Lists.orEmpty(entry.listeners()).stream()
                .sorted(Comparator.comparingInt(IngressListener::port))
                .forEach(listener -> gateway.manifest()
                        .attempt(
                                "listener on port " + listener.port(),
                                Set.of(ResourceType.values()),
                                () -> add(listener, leaf)));
    }

    private void add(IngressListener listener, Input.Leaf leaf) {
        List<IngressService> services = services(listener);
        if (services.isEmpty()) {
            return;
        }
        services.forEach(service -> gateway.addUpstream(service.name(), IngressLimits.of(entry.defaults(), service)));
        IngressTls tls = IngressTls.of(entry.tls(), listener, leaf);
        EdgeFilters filters = EdgeFilters.of(gateway);
        if (!Protocols.isHttp(listener.protocol())) {
            String service = services.getFirst().name();
            gateway.listenOnPort(service, listener.port(), new TcpBody(service, tls, filters));
            return;
        }
        String sharedRoutes = String.valueOf(listener.port());
        List<Derived<Encoded>> sharedHosts = new ArrayList<>();
        List<OwnCertificate> ownCertificates = new ArrayList<>();
        Domains domains = new Domains(
                services.stream()
                        .flatMap(service -> hostNames(service).stream())
                        .toList(),
                listener.port());
        Set<String> serverNames = new HashSet<>();
        for (IngressService service : services) {
            ServiceRoutes routes = new ServiceRoutes(service, gateway.datacenter());
            gateway.report("service " + GoQuote.quote(service.name()), routes);
            Host host = new Host(routes, domains.claim(hostNames(service)));
            GatewayTLSSDSConfig sds =
                    service.tls() == null ? null : service.tls().sds();
            if (host.domains().isEmpty()) {
                warnOfNoTraffic(service, listener);
            } else if (sds == null || sds.certResource().isEmpty()) {
                sharedHosts.add(host);
            } else {
                List<String> names = claimServerNames(service, serverNames);
                if (names.isEmpty()) {
                    warnOfNoTraffic(service, listener);
                    continue;
                }
                String name = sharedRoutes + "_" + service.name();
                ownCertificates.add(new OwnCertificate(name, names, sds));
                gateway.manifest().add(new VirtualHosts(name, List.of(host)));
            }
        }
        if (sharedHosts.isEmpty() && ownCertificates.isEmpty()) {
            return;
        }
        if (!sharedHosts.isEmpty()) {
            gateway.manifest().add(new VirtualHosts(sharedRoutes, List.copyOf(sharedHosts)));
        }
        gateway.listenOnPort(
                listener.protocol(),
                listener.port(),
                new HttpBody(
                        listener.protocol(),
                        List.copyOf(ownCertificates),
                        sharedHosts.isEmpty() ? "" : sharedRoutes,
                        tls,
                        filters));
    }

    /** Envoy rejects a server name that two filter chains have, and a wildcard without a domain. */
    private static List<String> claimServerNames(IngressService service, Set<String> taken) {
        return withoutPorts(Lists.orEmpty(service.hosts())).stream()
                .filter(name -> !name.equals(WILDCARD) && taken.add(name.toLowerCase(Locale.ROOT)))
                .toList();
    }

    private void warnOfNoTraffic(IngressService service, IngressListener listener) {
        gateway.manifest()
                .warn("service " + GoQuote.quote(service.name()) + " gets no traffic on port " + listener.port()
                        + ", because its hosts are invalid or belong to another service");
    }

    private static List<String> hostNames(IngressService service) {
        List<String> hosts = Lists.orEmpty(service.hosts());
        return hosts.isEmpty() ? List.of(service.name() + ".ingress.*") : hosts;
    }

    /** Returns a listener's services in order of their names, with the wildcard expanded. */
    private List<IngressService> services(IngressListener listener) {
        Map<String, IngressService> services = new TreeMap<>();
        Lists.orEmpty(listener.services()).forEach(service -> services.put(service.name(), service));
        IngressService all = services.remove(WILDCARD);
        if (all != null) {
            for (WildcardService service :
                    gateway.reader().get(new Input.WildcardServices(Proxy.INGRESS_GATEWAY, gateway.name()))) {
                if (service.port() == listener.port()) {
                    services.putIfAbsent(
                            service.name(),
                            new IngressService(
                                    service.name(),
                                    null,
                                    null,
                                    all.requestHeaders(),
                                    all.responseHeaders(),
                                    all.maxConnections(),
                                    all.maxPendingRequests(),
                                    all.maxConcurrentRequests(),
                                    all.passiveHealthCheck(),
                                    null));
                }
            }
        }
        return List.copyOf(services.values());
    }

    /** Returns the names for which the gateway's own certificate must be valid. */
    private List<String> dnsNames() {
        List<String> names = new ArrayList<>(LeafNames.wildcards(gateway, "ingress"));
        Lists.orEmpty(entry.listeners()).stream()
                .flatMap(listener -> Lists.orEmpty(listener.services()).stream())
                .flatMap(service -> Lists.orEmpty(service.hosts()).stream())
                .filter(host -> !host.equals(WILDCARD))
                .sorted()
                .forEach(names::add);
        return withoutPorts(names);
    }

    private static List<String> withoutPorts(List<String> hosts) {
        return hosts.stream()
                .map(host -> host.replaceFirst(":[0-9]+$", ""))
                .distinct()
                .toList();
    }

    private record OwnCertificate(String routeName, List<String> serverNames, GatewayTLSSDSConfig sds) {}

    private record TcpBody(String service, IngressTls tls, EdgeFilters filters) implements Derived<ListenerBody> {
        @Override
        public ListenerBody compute(Reader reader) {
            return filters.listener(
                    List.of(filters.tcp(reader, service).with("transport_socket", tls.socket(reader))), false);
        }
    }

    /** @param sharedRoutes the routes of the services without their own certificate; empty if there are none */
    private record HttpBody(
            String protocol,
            List<OwnCertificate> ownCertificates,
            String sharedRoutes,
            IngressTls tls,
            EdgeFilters filters)
            implements Derived<ListenerBody> {
        @Override
        public ListenerBody compute(Reader reader) {
            List<Message> chains = new ArrayList<>();
            for (OwnCertificate own : ownCertificates) {
                chains.add(SniListeners.matching(
                                own.serverNames(), filters.http(protocol, own.routeName(), own.routeName()))
                        .with("transport_socket", tls.serviceSocket(own.sds())));
            }
            if (!sharedRoutes.isEmpty()) {
                chains.add(filters.http(protocol, sharedRoutes, sharedRoutes)
                        .with("transport_socket", tls.socket(reader)));
            }
            return filters.listener(chains, !ownCertificates.isEmpty());
        }
    }

    /** The routes and header changes of a service's virtual host. */
    private record ServiceRoutes(IngressService service, String datacenter) implements Derived<Message> {
        @Override
        public Message compute(Reader reader) {
            return RouteCheck.check(ChainRoutes.headers("request", service.requestHeaders())
                            .withAll(ChainRoutes.headers("response", service.responseHeaders())))
                    .with("routes", ChainRoutes.routes(Chains.read(reader, Gateway.chain(service.name(), datacenter))));
        }
    }

    private record Host(ServiceRoutes routes, List<String> domains) implements Derived<Encoded> {
        @Override
        public Encoded compute(Reader reader) {
            Message host = VirtualHosts.host(routes.service().name(), domains);
            try {
                return host.withAll(reader.get(routes)).encode(VirtualHosts.HOST_TYPE);
            } catch (UnavailableException e) {
                if (e.waiting()) {
                    throw e;
                }
                return host.with("routes", List.of(Routes.unavailable(Routes.MATCH_ALL)))
                        .encode(VirtualHosts.HOST_TYPE);
            }
        }
    }
}
