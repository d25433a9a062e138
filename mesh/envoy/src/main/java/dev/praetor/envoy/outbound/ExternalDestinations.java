package dev.praetor.envoy.outbound;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.ProxySettings;
import dev.praetor.envoy.common.Routes;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.entry.DestinationConfig;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Adds the destinations outside the mesh that a transparent proxy reaches through terminating gateways. */
final class ExternalDestinations {

    /** The HTTP destinations on a port share one filter chain, which routes by host name. */
    private record HttpPort(String protocol, Map<String, Message> virtualHosts) {}

    private final Caller caller;
    private final String trustDomain;
    private final Manifest.Builder manifest;
    private final Captures captures;
    private final Map<Integer, HttpPort> httpPorts = new TreeMap<>();

    ExternalDestinations(Caller caller, String trustDomain, Manifest.Builder manifest, Captures captures) {
        this.caller = caller;
        this.trustDomain = trustDomain;
        this.manifest = manifest;
        this.captures = captures;
    }

    void addAll(Reader reader) {
        for (String service :
                reader.get(new Input.IntentionDestinations(caller.tls().service()))) {
            manifest.attempt(
                    "destination " + GoQuote.quote(service),
                    Outbound.BACKEND_TYPES,
                    () -> reader.get(new Input.Entry(ServiceConfigEntry.KIND, service))
                            .map(ServiceConfigEntry.class::cast)
                            .ifPresent(this::add));
        }
        httpPorts.forEach((port, http) -> {
            String name = Names.externalRoutes(port, caller.datacenter(), trustDomain);
            Message routes = Message.of("name", name)
                    .with("virtual_hosts", List.copyOf(http.virtualHosts().values()));
            manifest.add(new FixedResource(ResourceType.ROUTE, routes.withAll(ChainRoutes.validation(reader))));
            captures.addServerName(
                    "", port, UpstreamFilter.withRds(name, http.protocol(), name, caller.fetchTimeout()));
        });
    }

    private void add(ServiceConfigEntry defaults) {
        DestinationConfig destination = defaults.destination();
        if (destination == null) {
            return;
        }
        String service = defaults.name();
        for (String address : Lists.orEmpty(destination.addresses())) {
            if (!EnvoyRanges.isHeaderText(address)) {
                manifest.warn("ignoring the invalid destination address " + GoQuote.quote(address));
                continue;
            }
            String name = Names.externalCluster(service, address, caller.datacenter(), trustDomain);
            Message cluster = Clusters.service(name, ProxySettings.DEFAULT_CONNECT_TIMEOUT, caller);
            manifest.add(new MeshCluster(
                    cluster, caller.tls(), name, Names.spiffeId(service, caller.datacenter(), trustDomain)));
            // As in Consul, terminating gateways are dialed at their WAN address if they have one.
            manifest.add(Endpoints.direct(name, new Input.TerminatingGateways(service), ""));
            if (Protocols.isHttp(defaults.protocol())) {
                httpPorts
                        .computeIfAbsent(destination.port(), _ -> new HttpPort(defaults.protocol(), new TreeMap<>()))
                        .virtualHosts()
                        .putIfAbsent(
                                address.toLowerCase(Locale.ROOT),
                                Routes.virtualHost(name, address, List.of(Routes.toCluster(name))));
            } else if (Addresses.isIp(address)) {
                captures.addIps(List.of(address), destination.port(), UpstreamFilter.tcp(name, name));
            } else {
                captures.addServerName(address, destination.port(), UpstreamFilter.tcp(name, name));
            }
        }
    }
}
