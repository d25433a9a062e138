package dev.praetor.server.endpoint.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.server.TestServer;
import dev.praetor.state.mesh.VirtualIps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Gateway links are derived at read time, so each of their inputs must wake blocking queries. */
class GatewayWatchTest {

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private void write(String kind, String name, Map<String, Object> fields) {
        Map<String, Object> entry = new HashMap<>(fields);
        entry.putAll(Map.of("Kind", kind, "Name", name));
        server.call(ConfigMethods.APPLY, ConfigBatchRequest.upsert(EntryReader.read(entry)));
    }

    private void delete(String kind, String name) {
        server.call(
                ConfigMethods.DELETE,
                new ConfigEntryRequest(
                        "",
                        ConfigEntryRequest.DELETE,
                        EntryReader.read(Map.of("Kind", kind, "Name", name)),
                        TestServer.NO_TOKEN));
    }

    private void register(String node, String kind, String name, boolean connectNative) {
        NodeService service = new NodeServiceBuilder()
                .kind(kind)
                .service(name)
                .port(80)
                .connect(new ServiceConnect(connectNative, null, null))
                .build();
        server.call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node(node)
                        .address("10.0.0.1")
                        .service(service)
                        .build());
    }

    private void failNode(String node) {
        server.call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node(node)
                        .address("10.0.0.1")
                        .check(new HealthCheckBuilder()
                                .node(node)
                                .checkId("c")
                                .name("c")
                                .status("critical")
                                .build())
                        .build());
    }

    /** Returns the service names in the response that a change causes to a blocked query. */
    private List<String> after(ServiceSpecificRequestBuilder request, Runnable change) {
        long index = server.call(
                        HealthMethods.SERVICE_NODES,
                        request.options(TestServer.DEFAULT).build())
                .meta()
                .index();
        TestServer.Call<IndexedCheckServiceNodes> blocked = server.start(
                HealthMethods.SERVICE_NODES,
                request.options(TestServer.blocking(index)).build());
        assertThat(blocked.isDone()).isFalse();
        change.run();
        assertThat(blocked.value().meta().index()).isGreaterThan(index);
        return Stream.ofNullable(blocked.value().nodes())
                .flatMap(List::stream)
                .map(instance -> Objects.requireNonNull(instance.service()).service())
                .toList();
    }

    private void terminating(String service) {
        write("terminating-gateway", "out", Map.of("Services", List.of(Map.of("Name", service))));
    }

    @Test
    void meshEndpointsFollowTheTerminatingGateway() {
        ServiceSpecificRequestBuilder db =
                new ServiceSpecificRequestBuilder().serviceName("db").connect(true);
        register("g1", "terminating-gateway", "out", false);

        assertThat(after(db, () -> terminating("db"))).containsExactly("out");
        assertThat(after(db, () -> register("g2", "terminating-gateway", "out", false)))
                .hasSize(2);
        assertThat(after(db, () -> failNode("g2"))).hasSize(2);
        assertThat(after(db, () -> terminating("*"))).isEmpty();
        assertThat(after(db, () -> register("n1", "", "db", false))).hasSize(2);
        assertThat(after(db, () -> delete("terminating-gateway", "out"))).isEmpty();
    }

    @Test
    void aWildcardMatchesDestinations() {
        register("g1", "terminating-gateway", "out", false);
        terminating("*");
        ServiceSpecificRequestBuilder api =
                new ServiceSpecificRequestBuilder().serviceName("api").connect(true);

        assertThat(after(
                        api,
                        () -> write(
                                "service-defaults",
                                "api",
                                Map.of("Destination", Map.of("Addresses", List.of("192.0.2.1"), "Port", 443L)))))
                .containsExactly("out");
        assertThat(after(api, () -> write("service-defaults", "api", Map.of()))).isEmpty();
    }

    @Test
    void anIngressWildcardMatchesOnlyMeshServices() {
        register("g1", "ingress-gateway", "in", false);
        register("n1", "", "web", false);
        write(
                "ingress-gateway",
                "in",
                Map.of(
                        "Listeners",
                        List.of(Map.of("Port", 80L, "Protocol", "http", "Services", List.of(Map.of("Name", "*"))))));
        ServiceSpecificRequestBuilder web =
                new ServiceSpecificRequestBuilder().serviceName("web").ingress(true);

        assertThat(server.call(HealthMethods.SERVICE_NODES, web.build()).nodes())
                .isNullOrEmpty();
        assertThat(after(web, () -> register("n1", "", "web", true))).containsExactly("in");
        assertThat(after(web, () -> failNode("g1"))).containsExactly("in");
    }

    @Test
    void aLinkedServiceKeepsItsVirtualIpUntilItIsUnlinked() {
        register("g1", "terminating-gateway", "out", false);
        terminating("db");
        write("service-defaults", "db", Map.of());
        delete("service-defaults", "db");
        assertThat(VirtualIps.get(server.node.consensus().snapshot(), "db")).isNotNull();

        terminating("other");
        assertThat(VirtualIps.get(server.node.consensus().snapshot(), "db")).isNull();
    }
}
