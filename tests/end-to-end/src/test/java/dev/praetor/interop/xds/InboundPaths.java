package dev.praetor.interop.xds;

import dev.praetor.interop.xds.IntentionModel.Entrance;
import dev.praetor.interop.xds.IntentionModel.Kind;
import dev.praetor.interop.xds.TestMesh.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Starts one proxy of each kind that accepts traffic for a service, in the datacenter {@code dc1}. */
final class InboundPaths {
    private static final String CUSTOM_LISTENER = """
        {"name": "custom", "address": {"socket_address": {"address": "127.0.0.1", "port_value": %d}},
         "filter_chains": [{"filters": [{"name": "manager", "typed_config": {
           "@type": "TYPES.network.http_connection_manager.v3.HttpConnectionManager", "stat_prefix": "in",
           "http_filters": [{"name": "router", "typed_config": {"@type": "TYPES.http.router.v3.Router"}}],
           "route_config": {"virtual_hosts": [{"name": "in", "domains": ["*"], "routes": [
             {"match": {"path": "/admin/keys"}, "route": {"cluster": "local_app"},
              "typed_per_filter_config": {"envoy.filters.http.rbac": {"@type": "TYPES.http.rbac.v3.RBACPerRoute"}}},
             {"match": {"prefix": "/"}, "route": {"cluster": "local_app"}}]}]}}}]}]}
        """.replace("TYPES", "type.googleapis.com/envoy.extensions.filters");

    private final TestMesh mesh;
    private final Node node;
    private final String trustDomain;
    private final int application;
    private final int feed;
    private final List<Entrance> entrances = new ArrayList<>();

    private InboundPaths(TestMesh mesh, KeyedCluster cluster) throws IOException {
        this.mesh = mesh;
        this.node = cluster.node();
        this.trustDomain = cluster.trustDomain();
        this.application = mesh.startApplication();
        this.feed = mesh.startFeed();
    }

    static List<Entrance> start(TestMesh mesh, KeyedCluster cluster) throws IOException {
        List<?> exports = Stream.of("shop", "shop-tcp", "custom", "linked", "linked-tcp", "feed-tcp", "linked-feed-tcp")
                .map(name -> Map.of("Name", name, "Consumers", List.of(Map.of("Peer", IntentionModel.PEER))))
                .toList();
        cluster.node().configure("""
            {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}}
            {"Kind": "service-defaults", "Name": "shop-tcp", "Protocol": "tcp"}
            {"Kind": "service-defaults", "Name": "linked-tcp", "Protocol": "tcp"}
            {"Kind": "service-defaults", "Name": "feed-tcp", "Protocol": "tcp"}
            {"Kind": "service-defaults", "Name": "linked-feed-tcp", "Protocol": "tcp"}
            {"Kind": "exported-services", "Name": "default", "Services": %s}
            """.formatted(KeyedCluster.json(exports)));
        InboundPaths paths = new InboundPaths(mesh, cluster);
        paths.sidecar("sidecar", Kind.HTTP, "shop", "");
        paths.sidecar("sidecar", Kind.TCP, "shop-tcp", "");
        paths.sidecar("sidecar", Kind.FEED, "feed-tcp", "");
        paths.sidecar("custom listener", Kind.HTTP, "custom", CUSTOM_LISTENER);
        paths.sidecar("built-in proxy", Kind.BUILT_IN, "plain", "");
        paths.entrances.add(new Entrance("authorize", Kind.AUTHORIZE, "shop", 0, ""));
        paths.terminatingGateway();
        paths.meshGateway();
        paths.edgeGateways();
        return List.copyOf(paths.entrances);
    }

    private void registerApplication(String service) {
        node.put("/v1/agent/service/register", """
            {"Name": "%s", "Address": "127.0.0.1", "Port": %d}
            """.formatted(service, portOf(service)));
    }

    private int portOf(String service) {
        return service.contains("feed") ? feed : application;
    }

    private void sidecar(String name, Kind kind, String service, String listener) throws IOException {
        int port = mesh.freePort();
        String id = service + "-proxy";
        registerApplication(service);
        node.put("/v1/agent/service/register", """
            {"Kind": "connect-proxy", "Name": "%s", "Address": "127.0.0.1", "Port": %d, "Proxy": {
              "DestinationServiceName": "%s", "LocalServicePort": %d, "Config": {"envoy_public_listener_json": %s}}}
            """.formatted(
                        id, port, service, portOf(service), KeyedCluster.json(listener.formatted(port))));
        if (kind == Kind.BUILT_IN) {
            mesh.startBuiltInProxy(node, id);
        } else {
            mesh.startEnvoy(node, "-proxy-id=" + id);
        }
        entrances.add(new Entrance(name, kind, service, port, service));
    }

    private void terminatingGateway() throws IOException {
        List<String> services = List.of("linked", "linked-tcp", "linked-feed-tcp", IntentionModel.NOT_EXPORTED);
        node.configure("""
            {"Kind": "terminating-gateway", "Name": "terminating", "Services": %s}
            """.formatted(KeyedCluster.json(
                services.stream().map(name -> Map.of("Name", name)).toList())));
        int port = gateway("terminating");
        for (String service : services) {
            registerApplication(service);
            Kind kind = service.contains("feed") ? Kind.FEED : service.endsWith("tcp") ? Kind.TCP : Kind.HTTP;
            entrances.add(new Entrance(
                    "terminating gateway", kind, service, port, service + ".default.dc1.internal." + trustDomain));
        }
    }

    private void meshGateway() throws IOException {
        int port = gateway("mesh");
        String suffix = ".default.default." + IntentionModel.PEER + ".external." + trustDomain;
        for (String service : List.of("shop", "custom", "linked")) {
            entrances.add(new Entrance("mesh gateway", Kind.PEERED_HTTP, service, port, service + suffix));
        }
        entrances.add(new Entrance("mesh gateway", Kind.TCP, "shop-tcp", port, "shop-tcp" + suffix));
        entrances.add(new Entrance("mesh gateway", Kind.FEED, "feed-tcp", port, "feed-tcp" + suffix));
        entrances.add(
                new Entrance("mesh gateway", Kind.HTTP, "shop", port, "shop.default.dc1.internal." + trustDomain));
    }

    private void edgeGateways() throws IOException {
        int ingress = mesh.freePort();
        int api = mesh.freePort();
        node.configure("""
            {"Kind": "ingress-gateway", "Name": "ingress", "Listeners": [{"Port": %d, "Protocol": "http", "Services": [{"Name": "shop", "Hosts": ["app"]}]}]}
            {"Kind": "api-gateway", "Name": "api", "Listeners": [{"Name": "web", "Port": %d, "Protocol": "http"}]}
            {"Kind": "http-route", "Name": "linked", "Parents": [{"Name": "api"}], "Rules": [{"Services": [{"Name": "linked"}]}]}
            """.formatted(ingress, api));
        gateway("ingress");
        gateway("api");
        entrances.add(new Entrance("ingress", Kind.EDGE, "shop", ingress, ""));
        entrances.add(new Entrance("api", Kind.EDGE, "linked", api, ""));
    }

    /** Starts a gateway that is named after its kind, and returns its port. */
    private int gateway(String kind) throws IOException {
        int port = mesh.freePort();
        node.put("/v1/agent/service/register", """
            {"Kind": "%s-gateway", "Name": "%s", "Address": "127.0.0.1", "Port": %d}
            """.formatted(kind, kind, port));
        mesh.startEnvoy(node, "-proxy-id=" + kind);
        return port;
    }
}
