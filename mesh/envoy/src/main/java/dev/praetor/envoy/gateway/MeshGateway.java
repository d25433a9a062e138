package dev.praetor.envoy.gateway;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.input.Server;
import dev.praetor.envoy.input.TrustDomain;
import dev.praetor.envoy.outbound.Clusters;
import dev.praetor.envoy.outbound.Endpoints;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.chain.LoadBalancer;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.UpstreamConfig;
import dev.praetor.model.config.entry.UpstreamConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Adds the resources of a mesh gateway, which forwards encrypted connections by their server name. */
public final class MeshGateway {
    /**
     * Forwards the connections with a server name to a cluster.
     *
     * @param statPrefix precedes the name of the bind address in the filter's metrics
     * @param statSuffix follows it
     */
    record Forward(String serverName, String cluster, String statPrefix, String statSuffix) {}

    private final Gateway gateway;
    private final GatewaySettings.Dialing dialing;
    private final List<Forward> forwards = new ArrayList<>();

    private MeshGateway(Gateway gateway) {
        this.gateway = gateway;
        this.dialing = gateway.settings()
                .dialing()
                .withLimits(Gateway.entry(
                                gateway.reader(), ServiceConfigEntry.KIND, gateway.name(), ServiceConfigEntry.class)
                        .map(ServiceConfigEntry::upstreamConfig)
                        .map(UpstreamConfiguration::defaults)
                        .map(UpstreamConfig::limits)
                        .orElse(null));
    }

    public static void add(Gateway gateway) {
        new MeshGateway(gateway).add();
    }

    private void add() {
        Reader reader = gateway.reader();
        String trustDomain = reader.get(new TrustDomain());
        gateway.include("local services", new LocalServices(gateway.datacenter(), dialing));
        boolean federated = gateway.proxy().exposesServers();
        Set<String> datacenters = new TreeSet<>(reader.get(new Input.Datacenters()));
        if (federated) {
            datacenters.addAll(reader.get(new FederatedDatacenters()));
        }
        datacenters.remove(gateway.datacenter());
        datacenters.forEach(datacenter -> addRemote(datacenter + ".internal." + trustDomain, datacenter));
        if (federated) {
            datacenters.forEach(datacenter -> addRemote(serverName(datacenter), datacenter));
            addLocalServers();
        }
        PeerServices peers = new PeerServices(gateway.name(), gateway.datacenter(), dialing, gateway.options());
        peers.addTo(gateway);
        PeerControlPlane controlPlane = new PeerControlPlane(gateway.datacenter(), dialing, gateway.options());
        controlPlane.addTo(gateway);
        gateway.listenOnBindAddresses(
                name -> new Body(name, List.copyOf(forwards), peers, controlPlane, gateway.options()));
    }

    private void addRemote(String cluster, String datacenter) {
        Key<List<Instance>> gateways = gateway.proxy().exposesServers()
                ? new FederatedInstances(datacenter)
                : new Input.MeshGateways(datacenter);
        new GatewayCluster(
                        new Endpoints(cluster, gateways, false, null, gateway.datacenter()),
                        GatewayCluster.fields(dialing, true),
                        dialing)
                .addTo(gateway.manifest());
        forwards.add(new Forward("*." + cluster, cluster, "mesh_gateway_remote", datacenter));
    }

    private void addLocalServers() {
        String allServers = serverName(gateway.datacenter());
        List<Server> servers = gateway.reader().get(new Input.Servers()).stream()
                .filter(server -> Addresses.isIp(server.address().address()))
                .toList();
        addServerCluster(allServers, servers);
        for (Server server : servers) {

            String name = server.node() + "." + allServers;
            addServerCluster(name, List.of(server));
            forwards.add(new Forward(name, name, "mesh_gateway_local_server", gateway.datacenter()));
        }
    }

    private void addServerCluster(String name, List<Server> servers) {
        List<Message> endpoints = servers.stream()
                .map(server -> Message.of(
                        "endpoint.address",
                        Addresses.socket(
                                server.address().address(), server.address().port())))
                .toList();
        gateway.manifest()
                .add(new FixedResource(
                        ResourceType.CLUSTER,
                        GatewayCluster.eds(GatewayCluster.fields(dialing, false), dialing)
                                .with("name", name)))
                .add(new FixedResource(
                        ResourceType.ENDPOINTS,
                        Message.of("cluster_name", name)
                                .with("endpoints", List.of(Message.of("lb_endpoints", endpoints)))));
    }

    private String serverName(String datacenter) {
        String domain = gateway.reader().get(new Input.DnsDomains()).getFirst();
        return "server." + datacenter + "." + domain.substring(0, domain.length() - 1);
    }

    private record Body(
            String name,
            List<Forward> forwards,
            PeerServices peers,
            PeerControlPlane controlPlane,
            ListenerOptions options)
            implements Derived<ListenerBody> {
        @Override
        public ListenerBody compute(Reader reader) {
            List<Message> chains = new ArrayList<>(peers.filterChains(reader));
            for (Forward forward : forwards) {
                Message proxy = options.tcpProxy(
                        forward.statPrefix() + "." + name + "." + forward.statSuffix(), forward.cluster());
                chains.add(SniListeners.matching(List.of(forward.serverName()), Message.of("filters", List.of(proxy))));
            }
            chains.addAll(controlPlane.filterChains(reader, name));
            chains.add(SniListeners.toNamedCluster(options, "mesh_gateway_local." + name));
            return ListenerBody.of(options.listener("UNSPECIFIED", "")
                    .with("listener_filters", SniListeners.INSPECTOR)
                    .with("filter_chains", chains));
        }
    }

    private record FederatedDatacenters() implements Derived<Set<String>> {
        @Override
        public Set<String> compute(Reader reader) {
            return Set.copyOf(reader.get(new Input.FederatedGateways()).keySet());
        }
    }

    /**
     * The gateways of a datacenter that is reachable only through gateways. Its federation state takes precedence,
     * because a query to the datacenter cannot report that all of its gateways have moved.
     */
    private record FederatedInstances(String datacenter) implements Derived<List<Instance>> {
        @Override
        public List<Instance> compute(Reader reader) {
            List<Instance> replicated =
                    reader.get(new Input.FederatedGateways()).getOrDefault(datacenter, List.of());
            try {
                return replicated.isEmpty() ? reader.get(new Input.MeshGateways(datacenter)) : replicated;
            } catch (UnavailableException e) {
                return List.of(); // The query may need this gateway, so the gateway must not wait for it.
            }
        }
    }

    private record LocalServices(String datacenter, GatewaySettings.Dialing dialing) implements Derived<Manifest> {
        @Override
        public Manifest compute(Reader reader) {
            Manifest.Builder manifest = new Manifest.Builder();
            for (String service : reader.get(new Input.ServiceNames())) {
                manifest.attempt(
                        "service " + GoQuote.quote(service),
                        Gateway.BACKEND_TYPES,
                        () -> manifest.addAll(reader.get(new LocalService(service, datacenter, dialing))));
            }
            return manifest.build();
        }
    }

    private record LocalService(String service, String datacenter, GatewaySettings.Dialing dialing)
            implements Derived<Manifest> {
        @Override
        public Manifest compute(Reader reader) {
            Manifest.Builder manifest = new Manifest.Builder();
            if (!reader.get(new HasInstances(new Input.Instances(service, datacenter, "")))) {
                return manifest.build();
            }
            ServiceResolver.Value resolver = reader.get(new ServiceResolver(service));
            // The gateway cannot see the requests that a hash policy needs.
            LoadBalancer balancer = resolver.balancer();
            boolean hashed = balancer != null && List.of("ring_hash", "maglev").contains(balancer.policy());
            Message fields = Clusters.balance(
                    resolver.applyTimeout(GatewayCluster.fields(dialing, false)), hashed ? null : balancer);
            String trustDomain = reader.get(new TrustDomain());
            resolver.subsets().forEach((name, subset) -> {
                String sni = ServiceResolver.sni(name, service, datacenter, trustDomain);
                manifest.add(new FixedResource(
                        ResourceType.CLUSTER,
                        GatewayCluster.eds(fields, dialing).with("name", sni)));
                manifest.add(new Endpoints(
                        sni,
                        new Input.Instances(service, datacenter, subset.filter()),
                        subset.onlyPassing(),
                        null,
                        datacenter));
            });
            return manifest.build();
        }
    }
}
