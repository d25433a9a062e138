package dev.praetor.envoy.outbound;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.BoundListener;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.MeshTls;
import dev.praetor.envoy.common.ProxySettings;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.model.catalog.Upstream;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Adds the resources for a sidecar's upstreams to its manifest. A failing upstream does not affect the others. */
public final class Outbound {

    static final Set<ResourceType> BACKEND_TYPES =
            Set.of(ResourceType.CLUSTER, ResourceType.ENDPOINTS, ResourceType.ROUTE);

    private static final int DEFAULT_TRANSPARENT_PORT = 15001;

    private final Manifest.Builder manifest;
    private final Reader reader;
    private final Caller caller;
    private final ListenerOptions options;
    private final boolean ipv6;
    private final Map<String, Input.Chain> chains = new TreeMap<>();

    private Outbound(Manifest.Builder manifest, Reader reader, Caller caller, ListenerOptions options, boolean ipv6) {
        this.manifest = manifest;
        this.reader = reader;
        this.caller = caller;
        this.options = options;
        this.ipv6 = ipv6;
    }

    /** Returns the discovery chains of the explicit upstreams, by upstream ID. */
    public static Map<String, Input.Chain> add(
            Manifest.Builder manifest, Reader reader, Proxy proxy, ProxySettings settings, ListenerOptions options) {
        Caller caller = new Caller(
                new MeshTls(proxy.service(), settings.sds()),
                proxy.datacenter(),
                settings.xdsFetchTimeout(),
                proxy.ipv6());
        Explicit explicit = reader.get(new ExplicitUpstreams(
                Objects.requireNonNullElse(proxy.config().upstreams(), List.of()), caller, options, proxy.ipv6()));
        manifest.addAll(explicit.manifest());
        Outbound outbound = new Outbound(manifest, reader, caller, options, proxy.ipv6());
        Set<String> bound = new HashSet<>(explicit.bound());
        if (!settings.telemetrySocketDirectory().isEmpty()) {
            bound.add(TelemetryCollector.SERVICE);
            outbound.addTelemetryCollector(
                    TelemetryCollector.socketPath(settings.telemetrySocketDirectory(), proxy.id()));
        }
        if (proxy.transparent()) {
            outbound.addTransparent(proxy, Set.copyOf(bound), explicit.configured());
        }
        return explicit.chains();
    }

    /**
     * The resources for the upstreams in a registration.
     *
     * @param bound the IDs of the upstreams that have a listener
     * @param configured the settings of every upstream, by ID
     */
    private record Explicit(
            Manifest manifest,
            Map<String, Input.Chain> chains,
            Set<String> bound,
            Map<String, UpstreamSettings> configured) {}

    /** A key, because the sidecars of a service usually have the same upstreams and can then share the result. */
    private record ExplicitUpstreams(List<Upstream> upstreams, Caller caller, ListenerOptions options, boolean ipv6)
            implements Derived<Explicit> {

        @Override
        public Explicit compute(Reader reader) {
            Manifest.Builder manifest = new Manifest.Builder();
            Outbound outbound = new Outbound(manifest, reader, caller, options, ipv6);
            Set<String> bound = new HashSet<>();
            Map<String, UpstreamSettings> configured = new HashMap<>();
            for (Upstream upstream : upstreams) {
                String id = Names.upstream(upstream);
                UpstreamSettings upstreamSettings =
                        UpstreamSettings.of(upstream, warning -> manifest.warn(subject(id) + ": " + warning));
                configured.put(id, upstreamSettings);
                if (upstream.localBindPort() != 0
                        || !upstream.localBindSocketPath().isEmpty()) {
                    bound.add(id);
                    outbound.addExplicit(id, upstream, upstreamSettings);
                }
            }
            return new Explicit(
                    manifest.build(),
                    Collections.unmodifiableMap(outbound.chains),
                    Set.copyOf(bound),
                    Map.copyOf(configured));
        }
    }

    static String subject(String upstreamId) {
        return "upstream " + GoQuote.quote(upstreamId);
    }

    private void addExplicit(String id, Upstream upstream, UpstreamSettings settings) {
        UpstreamKey destination = destination(id, upstream, settings);
        if (destination instanceof ServiceUpstream service) {
            chains.put(id, service.chain());
        }
        manifest.attempt(subject(id), BACKEND_TYPES, () -> manifest.addAll(reader.get(destination)));
        manifest.attempt(subject(id), Set.of(ResourceType.LISTENER), () -> {
            if (!(destination instanceof PeerUpstream peer) || peer.isEstablished(reader)) {
                listeners(id, upstream, settings, destination).forEach(manifest::add);
            }
        });
        if (!settings.balance().isEmpty() && !settings.balance().equals("exact_balance")) {
            manifest.warn(subject(id) + ": ignoring balance_outbound_connections " + GoQuote.quote(settings.balance())
                    + "; use \"exact_balance\"");
        }
    }

    private UpstreamKey destination(String id, Upstream upstream, UpstreamSettings settings) {
        String name = upstream.destinationName();
        if (!upstream.destinationPeer().isEmpty()) {
            return new PeerUpstream(
                    id, new PeerTarget(new Input.Imported(name, upstream.destinationPeer())), settings, caller);
        }
        String datacenter = upstream.datacenter().isEmpty() ? caller.datacenter() : upstream.datacenter();
        return upstream.destinationType().equals("prepared_query")
                ? new QueryUpstream(id, new Input.QueryInstances(name, datacenter), settings, caller)
                : ServiceUpstream.of(id, name, datacenter, settings, caller);
    }

    private List<? extends ResourceKey> listeners(
            String id, Upstream upstream, UpstreamSettings settings, UpstreamKey destination) {
        if (!settings.listenerJson().isEmpty() && destination.allowsEscapeHatches(reader)) {
            return List.of(FixedResource.parse(ResourceType.LISTENER, "envoy_listener_json", settings.listenerJson()));
        }
        UpstreamListener body = new UpstreamListener(destination.filter(), options, settings.balance());
        if (upstream.localBindPort() == 0) {
            String path = upstream.localBindSocketPath();
            return List.of(new BoundListener(
                    id + ":" + path, Addresses.pipe(path, socketMode(id, upstream.localBindSocketMode())), body));
        }
        List<String> hosts = upstream.localBindAddress().isEmpty()
                ? Addresses.loopbacks(ipv6)
                : List.of(upstream.localBindAddress());
        return hosts.stream()
                .map(host -> BoundListener.onPort(id, host, upstream.localBindPort(), body))
                .toList();
    }

    /** Parses a file mode as Go does: it is octal only with a leading 0 or 0o. */
    private int socketMode(String id, String text) {
        try {
            int mode = text.isEmpty() ? 0 : Integer.decode(text.replaceFirst("^0[oO]", "0"));
            if (mode >= 0 && mode <= 0777) {
                return mode;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a number that is out of range.
        }
        manifest.warn(subject(id) + ": ignoring the socket mode " + GoQuote.quote(text)
                + "; use an octal number such as \"0600\"");
        return 0;
    }

    private void addTelemetryCollector(String socketPath) {
        String id = TelemetryCollector.SERVICE;
        ServiceUpstream collector = TelemetryCollector.upstream(caller);
        manifest.attempt(subject(id), BACKEND_TYPES, () -> manifest.addAll(reader.get(collector)));
        manifest.add(new BoundListener(
                id + ":" + socketPath,
                Addresses.pipe(socketPath, 0),
                new UpstreamListener(collector.filter(), options, "")));
    }

    private void addTransparent(Proxy proxy, Set<String> bound, Map<String, UpstreamSettings> byId) {
        Map<String, UpstreamSettings> configured = new HashMap<>(byId);
        configured.putIfAbsent(
                ImplicitUpstreams.WILDCARD,
                UpstreamSettings.defaults("", proxy.config().meshGateway().mode()));
        int port = proxy.config().transparentProxy().outboundListenerPort();
        TransparentProxy transparent = new TransparentProxy(
                new ImplicitUpstreams(caller, bound, Map.copyOf(configured)),
                options,
                port == 0 ? DEFAULT_TRANSPARENT_PORT : port,
                ipv6);
        manifest.attempt("transparent proxy", TransparentProxy.TYPES, () -> manifest.addAll(reader.get(transparent)));
    }
}
