package dev.praetor.envoy.gateway;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.BoundListener;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.MeshTls;
import dev.praetor.envoy.common.ProxySettings;
import dev.praetor.envoy.extension.Extensions;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.outbound.Caller;
import dev.praetor.envoy.outbound.ServiceUpstream;
import dev.praetor.envoy.outbound.UpstreamSettings;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.model.chain.ChainOverrides;
import dev.praetor.model.config.entry.ConfigEntry;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** A gateway whose manifest is being collected, with the settings that all kinds of gateways share. */
public record Gateway(
        Reader reader,
        Proxy proxy,
        ProxySettings proxySettings,
        GatewaySettings settings,
        ListenerOptions options,
        Manifest.Builder manifest) {
    static final Set<ResourceType> BACKEND_TYPES =
            Set.of(ResourceType.CLUSTER, ResourceType.ENDPOINTS, ResourceType.ROUTE);

    /** Returns the resources that a step adds, with the gateway's extensions applied. */
    public static Manifest manifest(Reader reader, Proxy proxy, Consumer<Gateway> step) {
        Manifest.Builder manifest = new Manifest.Builder();
        ProxySettings proxySettings = ProxySettings.of(proxy);
        proxySettings.warnings().forEach(manifest::warn);
        GatewaySettings settings = GatewaySettings.of(proxy, proxySettings, manifest::warn);
        step.accept(new Gateway(
                reader, proxy, proxySettings, settings, ListenerOptions.of(proxy, proxySettings, manifest), manifest));
        Extensions.apply(manifest, reader, proxy, "http", Map.of());
        return manifest.build();
    }

    String name() {
        return proxy.service();
    }

    String datacenter() {
        return proxy.datacenter();
    }

    /** Adds the resources that a key lists. If it fails, the rest of the gateway is unaffected. */
    void include(String subject, Key<Manifest> key) {
        manifest.attempt(subject, BACKEND_TYPES, () -> manifest.addAll(reader.get(key)));
    }

    /** Reports why a part of a resource is unavailable, without depending on the part's value. */
    void report(String subject, Key<?> part) {
        reader.get(new ProblemOf(part))
                .ifPresent(problem ->
                        manifest.report(new Manifest.Problem(subject + ": " + problem.message(), problem.waiting())));
    }

    /** Adds the clusters and endpoints through which the gateway calls a service in the mesh. */
    void addUpstream(String service, UpstreamSettings upstream) {
        MeshTls tls = new MeshTls(name(), proxySettings.sds());
        tls.secrets().forEach(manifest::add);
        Caller caller = new Caller(tls, datacenter(), proxySettings.xdsFetchTimeout(), proxy.ipv6());
        ServiceUpstream key = new ServiceUpstream(service, chain(service, datacenter()), upstream, caller);
        manifest.attempt(
                "service " + GoQuote.quote(service),
                BACKEND_TYPES,
                () -> manifest.addAll(reader.get(key).without(ResourceType.ROUTE)));
    }

    /** Adds a listener on the given port of every host that the gateway binds. */
    void listenOnPort(String prefix, int port, Derived<ListenerBody> body) {
        settings.bindAddresses()
                .values()
                .forEach(address -> manifest.add(BoundListener.onPort(prefix, address.address(), port, body)));
    }

    /** Adds a listener for every bind address. Its body is a function of the address's name. */
    void listenOnBindAddresses(Function<String, Derived<ListenerBody>> body) {
        settings.bindAddresses()
                .forEach((name, address) ->
                        manifest.add(BoundListener.onPort(name, address.address(), address.port(), body.apply(name))));
    }

    static Input.Chain chain(String service, String datacenter) {
        return new Input.Chain(service, datacenter, ChainOverrides.NONE);
    }

    static <T extends ConfigEntry> Optional<T> entry(Reader reader, String kind, String name, Class<T> type) {
        return reader.get(new Input.Entry(kind, name)).map(type::cast);
    }

    private record ProblemOf(Key<?> part) implements Derived<Optional<Manifest.Problem>> {
        @Override
        public Optional<Manifest.Problem> compute(Reader reader) {
            try {
                reader.get(part);
                return Optional.empty();
            } catch (UnavailableException e) {
                return Optional.of(new Manifest.Problem(e.getMessage(), e.waiting()));
            }
        }
    }
}
