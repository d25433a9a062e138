package dev.praetor.envoy.inbound;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.BoundListener;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.HttpProtocols;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.MeshTls;
import dev.praetor.envoy.common.ProxySettings;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.rbac.EnforceableIntentions;
import dev.praetor.envoy.rbac.JwksClusters;
import dev.praetor.envoy.rbac.PolicyVersion;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.model.config.Protocols;
import java.util.List;
import java.util.Set;

/** Adds a sidecar's inbound resources to its manifest. */
public final class Inbound {
    static final String DIRECTION = "INBOUND";
    private static final String ESCAPE_HATCH = "envoy_public_listener_json";

    private Inbound() {}

    public static void add(
            Manifest.Builder manifest,
            Reader reader,
            String node,
            Proxy proxy,
            ProxySettings settings,
            ListenerOptions options) {
        List<String> hosts = settings.bindAddress().isEmpty() ? proxy.listenHosts() : List.of(settings.bindAddress());
        manifest.attempt(
                "public listener",
                Set.of(ResourceType.LISTENER),
                () -> publicListeners(proxy, hosts, settings, options).forEach(manifest::add));
        if (Protocols.isHttp(settings.protocol())) {
            reader.get(new EnforceableIntentions.Warnings(proxy.service())).forEach(manifest::warn);
            manifest.attempt(
                    "JWT providers",
                    Set.of(ResourceType.CLUSTER),
                    () -> manifest.addAll(reader.get(new JwksClusters())));
        }
        ExposedPaths exposed = new ExposedPaths(proxy, hosts, settings, options);
        Lists.orEmpty(proxy.config().expose().paths())
                .forEach(path -> manifest.attempt(
                        "exposed path " + GoQuote.quote(path.path()),
                        Set.of(),
                        () -> exposed.add(manifest, path, List.of())));
        if (proxy.config().expose().checks()) {
            manifest.attempt(
                    "exposed checks",
                    Set.of(ResourceType.CLUSTER, ResourceType.LISTENER),
                    () -> exposed.addChecks(manifest, reader.get(new Input.Checks(node, proxy.id()))));
        }
    }

    public static boolean isPublicListener(ResourceKey key) {
        return key instanceof CustomPublicListener
                || (key instanceof BoundListener bound && bound.body() instanceof PublicListener);
    }

    /** Runs a step that may replace keys, then marks the public listener with the version of its intentions. */
    public static void finish(Manifest.Builder manifest, String service, Runnable patches) {
        List<String> names = manifest.build().resources(ResourceType.LISTENER).values().stream()
                .filter(Inbound::isPublicListener)
                .map(ResourceKey::name)
                .toList();
        patches.run();
        manifest.replaceAll(key -> key.type() == ResourceType.LISTENER && names.contains(key.name())
                ? new EnforcingListener(key, new PolicyVersion(service))
                : key);
    }

    private static List<? extends ResourceKey> publicListeners(
            Proxy proxy, List<String> hosts, ProxySettings settings, ListenerOptions options) {
        InboundSecurity security = new InboundSecurity(
                new MeshTls(proxy.service(), settings.sds()),
                settings.protocol(),
                HttpProtocols.alpn(settings.protocol()));
        if (!settings.publicListenerJson().isEmpty()) {
            return List.of(new CustomPublicListener(
                    FixedResource.parse(ResourceType.LISTENER, ESCAPE_HATCH, settings.publicListenerJson())
                            .message(),
                    security));
        }
        int port = settings.bindPort() == 0 ? proxy.port() : settings.bindPort();
        PublicListener body = new PublicListener(
                security,
                options,
                settings.localRequestTimeout(),
                settings.localIdleTimeout(),
                settings.maxInboundConnections(),
                settings.balanceInboundConnections(),
                plaintextPort(proxy, port));
        return hosts.stream()
                .map(host -> BoundListener.onPort(PublicListener.NAME, host, port, body))
                .toList();
    }

    /** The listener's own port is never permissive, because mesh traffic would then bypass intentions. */
    private static int plaintextPort(Proxy proxy, int listenerPort) {
        int port = proxy.config().localServicePort();
        boolean permissive =
                proxy.transparent() && proxy.config().mutualTlsMode().equals("permissive");
        return permissive && port != listenerPort ? port : 0;
    }
}
