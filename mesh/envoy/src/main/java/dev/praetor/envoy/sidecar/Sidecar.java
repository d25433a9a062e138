package dev.praetor.envoy.sidecar;

import dev.praetor.base.go.GoAddress;
import dev.praetor.envoy.common.BoundListener;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.common.LocalCluster;
import dev.praetor.envoy.common.MeshTls;
import dev.praetor.envoy.common.ProxySettings;
import dev.praetor.envoy.extension.Extensions;
import dev.praetor.envoy.inbound.Inbound;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.outbound.Outbound;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the resources of a sidecar proxy. */
public final class Sidecar {
    private Sidecar() {}

    public static Manifest manifest(Reader reader, String node, Proxy proxy) {
        Manifest.Builder manifest = new Manifest.Builder();
        ProxySettings settings = ProxySettings.of(proxy);
        settings.warnings().forEach(manifest::warn);
        MeshTls tls = new MeshTls(proxy.service(), settings.sds());
        tls.secrets().forEach(manifest::add);
        manifest.attempt(
                "local application", Set.of(ResourceType.CLUSTER), () -> manifest.add(localApp(proxy, settings)));
        ListenerOptions options = ListenerOptions.of(proxy, settings, manifest);
        Inbound.add(manifest, reader, node, proxy, settings, options);
        Map<String, Input.Chain> upstreams = Outbound.add(manifest, reader, proxy, settings, options);
        warnOfPortConflicts(manifest);
        Inbound.finish(
                manifest,
                proxy.service(),
                () -> Extensions.apply(manifest, reader, proxy, settings.protocol(), upstreams));
        return manifest.build();
    }

    /** Envoy rejects a second listener on an address, and one on a single host takes traffic from a wildcard. */
    private static void warnOfPortConflicts(Manifest.Builder manifest) {
        List<BoundListener> listeners = manifest.build().resources(ResourceType.LISTENER).values().stream()
                .filter(BoundListener.class::isInstance)
                .map(BoundListener.class::cast)
                .toList();
        listeners.stream()
                .filter(Inbound::isPublicListener)
                .forEach(inbound -> listeners.stream()
                        .filter(other -> !other.equals(inbound) && overlap(inbound.address(), other.address()))
                        .forEach(other -> manifest.warn(other.describe() + " conflicts with the sidecar's own "
                                + inbound.describe() + "; use another port")));
    }

    private static boolean overlap(Message first, Message second) {
        List<String> hosts = Stream.of(first, second)
                .map(address -> address.string("socket_address.address"))
                .distinct()
                .toList();
        return Objects.equals(first.get("socket_address.port_value"), second.get("socket_address.port_value"))
                && hosts.stream().map(GoAddress::isIpv6).distinct().count() == 1
                && (hosts.size() == 1 || hosts.contains("0.0.0.0") || hosts.contains("::"));
    }

    private static ResourceKey localApp(Proxy proxy, ProxySettings settings) {
        return settings.localClusterJson().isEmpty()
                ? LocalCluster.of(
                        LocalCluster.LOCAL_APP, proxy, settings, proxy.config().localServicePort(), settings.protocol())
                : FixedResource.parse(ResourceType.CLUSTER, "envoy_local_cluster_json", settings.localClusterJson());
    }
}
