package dev.praetor.envoy.outbound;

import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.BoundListener;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.MeshEntry;
import dev.praetor.envoy.common.ProxySettings;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The resources of a transparent proxy's implicit upstreams, including the listener that captures their traffic. */
record TransparentProxy(ImplicitUpstreams upstreams, ListenerOptions options, int port, boolean ipv6)
        implements Derived<Manifest> {

    static final Set<ResourceType> TYPES =
            Set.of(ResourceType.CLUSTER, ResourceType.ENDPOINTS, ResourceType.LISTENER, ResourceType.ROUTE);

    private static final String FALLBACK_CLUSTER = "original-destination";

    @Override
    public Manifest compute(Reader reader) {
        TransparentPlan key = new TransparentPlan(upstreams, options, ipv6);
        TransparentPlan.Value plan = reader.get(key);
        Manifest.Builder manifest = new Manifest.Builder().addAll(plan.manifest());
        boolean fallback = MeshEntry.read(reader)
                .filter(mesh -> mesh.transparentProxy().meshDestinationsOnly())
                .isEmpty();
        if (fallback) {
            manifest.add(new FixedResource(
                    ResourceType.CLUSTER,
                    Clusters.originalDestination(FALLBACK_CLUSTER, ProxySettings.DEFAULT_CONNECT_TIMEOUT)));
        }
        // Envoy rejects a listener without filter chains.
        if (fallback || plan.loading() || !plan.captures().isEmpty()) {
            for (String host : Addresses.loopbacks(ipv6)) {
                manifest.add(BoundListener.onPort("outbound_listener", host, port, new Body(key, fallback)));
            }
        }
        return manifest.build();
    }

    private record Body(TransparentPlan key, boolean fallback) implements Derived<ListenerBody> {

        @Override
        public ListenerBody compute(Reader reader) {
            TransparentPlan.Value plan = reader.get(key);
            if (plan.loading()) {
                // An incomplete listener would send an upstream's connections to the fallback, outside the mesh.
                throw UnavailableException.waitingFor(key);
            }
            ListenerOptions options = key.options();
            List<Capture> captures = plan.captures();
            Message listener = options.listener("OUTBOUND", "")
                    .with("listener_filters", listenerFilters(captures))
                    .with("filter_chains", captures.stream().map(reader::get).toList())
                    .withIf(
                            fallback,
                            "default_filter_chain",
                            UpstreamFilter.tcp(FALLBACK_CLUSTER, FALLBACK_CLUSTER)
                                    .filterChain(options));
            List<String> routes = captures.stream()
                    .map(Capture::filter)
                    .filter(UpstreamFilter::usesRds)
                    .map(UpstreamFilter::routeName)
                    .toList();
            return new ListenerBody(listener.encode(ResourceType.LISTENER.messageType()), routes);
        }

        private static List<Message> listenerFilters(List<Capture> captures) {
            List<Message> filters = new ArrayList<>(List.of(listenerFilter("original_dst", "OriginalDst")));
            if (captures.stream().anyMatch(capture -> !capture.serverName().isEmpty())) {
                filters.add(listenerFilter("tls_inspector", "TlsInspector"));
            }
            if (captures.stream()
                    .anyMatch(capture ->
                            capture.ips().isEmpty() && capture.serverName().isEmpty())) {
                filters.add(listenerFilter("http_inspector", "HttpInspector"));
            }
            return filters;
        }

        private static Message listenerFilter(String name, String type) {
            return ListenerOptions.filter(
                    "envoy.filters.listener." + name,
                    Message.any("envoy.extensions.filters.listener." + name + ".v3." + type));
        }
    }
}
