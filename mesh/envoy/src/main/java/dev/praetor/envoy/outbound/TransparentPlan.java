package dev.praetor.envoy.outbound;

import dev.praetor.base.Lists;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.input.TrustDomain;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.model.mesh.VirtualIpRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which connections a transparent proxy sends to which upstream.
 *
 * @param ipv6 whether to capture the default IPv6 range too
 */
record TransparentPlan(ImplicitUpstreams upstreams, ListenerOptions options, boolean ipv6)
        implements Derived<TransparentPlan.Value> {

    /** The filter chains of the listener, and the resources that they refer to. */
    record Value(Manifest manifest, List<Capture> captures) {

        boolean loading() {
            return manifest.problems().stream().anyMatch(Manifest.Problem::waiting);
        }
    }

    @Override
    public String describe() {
        return "upstreams of the transparent proxy";
    }

    @Override
    public Value compute(Reader reader) {
        Caller caller = upstreams.caller();
        String trustDomain = reader.get(new TrustDomain());
        Manifest.Builder manifest = new Manifest.Builder();
        Captures captures = new Captures(options, manifest);
        List<ServiceAddresses.Direct> direct = new ArrayList<>();
        for (ServiceUpstream upstream : upstreams.read(reader)) {
            manifest.attempt(
                    Outbound.subject(upstream.id()),
                    Outbound.BACKEND_TYPES,
                    () -> direct.addAll(addService(reader, upstream, manifest, captures)));
        }
        manifest.attempt("imported services", Outbound.BACKEND_TYPES, () -> {
            for (PeerUpstream upstream : upstreams.readImported(reader)) {
                manifest.attempt(
                        Outbound.subject(upstream.id()),
                        Outbound.BACKEND_TYPES,
                        () -> addImported(reader, upstream, manifest, captures));
            }
        });
        addPassthroughs(direct, trustDomain, manifest, captures);
        new ExternalDestinations(caller, trustDomain, manifest, captures).addAll(reader);
        return new Value(manifest.build(), captures.sorted());
    }

    private List<ServiceAddresses.Direct> addService(
            Reader reader, ServiceUpstream upstream, Manifest.Builder manifest, Captures captures) {
        if (upstreams.bound().contains(upstream.id())) {
            return reader.get(new ServiceAddresses(upstream.chain())).direct();
        }
        manifest.addAll(reader.get(upstream));
        ServiceAddresses.Value addresses = reader.get(new ServiceAddresses(upstream.chain()));
        String listenerJson = upstream.settings().listenerJson();
        if (!listenerJson.isEmpty() && upstream.allowsEscapeHatches(reader)) {
            manifest.add(FixedResource.parse(ResourceType.LISTENER, "envoy_listener_json", listenerJson));
        } else {
            captures.addIps(
                    Lists.concat(addresses.virtualIps(), counterparts(addresses.assigned())),
                    0,
                    reader.get(upstream.filter()));
        }
        return addresses.direct();
    }

    private void addImported(Reader reader, PeerUpstream upstream, Manifest.Builder manifest, Captures captures) {
        if (!upstream.isEstablished(reader)) {
            return;
        }
        manifest.addAll(reader.get(upstream));
        String listenerJson = upstream.settings().listenerJson();
        if (listenerJson.isEmpty()) {
            List<String> assigned = upstream.virtualIps(reader);
            captures.addIps(Lists.concat(assigned, counterparts(assigned)), 0, reader.get(upstream.filter()));
        } else {
            manifest.add(FixedResource.parse(ResourceType.LISTENER, "envoy_listener_json", listenerJson));
        }
    }

    private List<String> counterparts(List<String> assigned) {
        return ipv6
                ? assigned.stream()
                        .flatMap(address -> Stream.ofNullable(VirtualIpRange.counterpart(address)))
                        .toList()
                : List.of();
    }

    /** An address that was reused before its old instance was deregistered belongs to the newest instance. */
    private void addPassthroughs(
            List<ServiceAddresses.Direct> direct, String trustDomain, Manifest.Builder manifest, Captures captures) {
        Map<String, ServiceAddresses.Direct> newest = new TreeMap<>();
        direct.forEach(
                instance -> newest.merge(instance.ip(), instance, (a, b) -> b.createIndex() > a.createIndex() ? b : a));
        Caller caller = upstreams.caller();
        String datacenter = caller.datacenter();
        newest.values().stream()
                .collect(Collectors.groupingBy(ServiceAddresses.Direct::service, TreeMap::new, Collectors.toList()))
                .forEach((service, instances) -> {
                    String name = Names.passthroughCluster(service, datacenter, trustDomain);
                    manifest.add(new MeshCluster(
                            Clusters.originalDestination(
                                            name, instances.getFirst().connectTimeout()),
                                    caller.tls(),
                            Names.sni(service, datacenter, trustDomain),
                                    Names.spiffeId(service, datacenter, trustDomain)));
                    captures.addIps(
                            instances.stream().map(ServiceAddresses.Direct::ip).toList(),
                            0,
                            UpstreamFilter.tcp(Names.stats(service, datacenter), name));
                });
    }
}
