package dev.praetor.server.endpoint.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.central.ServiceConfigRequest;
import dev.praetor.model.central.ServiceConfigRequestBuilder;
import dev.praetor.model.chain.DiscoveryChainRequest;
import dev.praetor.model.chain.DiscoveryChainRequestBuilder;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.DiscoveryChainMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.server.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reads that depend on several config entries wake for exactly those entries. */
class MeshWatchTest {

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private void write(Map<String, Object> entry) {
        server.call(ConfigMethods.APPLY, ConfigBatchRequest.upsert(EntryReader.read(entry)));
    }

    private void setProtocol(String service, String protocol) {
        write(Map.of("Kind", "service-defaults", "Name", service, "Protocol", protocol));
    }

    private void assertWakesOnlyFor(String service, TestServer.Call<?> call) {
        setProtocol("unrelated", "http");
        assertThat(call.isDone()).isFalse();
        write(Map.of("Kind", "service-defaults", "Name", service, "MeshGateway", Map.of("Mode", "local")));
        assertThat(call.value()).isNotNull();
    }

    @Test
    void chainWakesForARedirectTarget() {
        write(Map.of("Kind", "service-resolver", "Name", "web", "Redirect", Map.of("Service", "api")));
        DiscoveryChainRequest request =
                new DiscoveryChainRequestBuilder().name("web").build();
        QueryMeta meta = server.call(DiscoveryChainMethods.GET, request).meta();

        assertWakesOnlyFor(
                "API",
                server.start(
                        DiscoveryChainMethods.GET,
                        DiscoveryChainRequestBuilder.from(request)
                                .options(TestServer.blocking(meta.index()))
                                .build()));
    }

    @Test
    void centralConfigWakesForAnUpstream() {
        setProtocol("db", "grpc");
        ServiceConfigRequest request = new ServiceConfigRequestBuilder()
                .name("web")
                .upstreamServiceNames(List.of(PeeredServiceName.of("db", "")))
                .build();
        QueryMeta meta =
                server.call(ConfigMethods.RESOLVE_SERVICE_CONFIG, request).queryMeta();

        assertWakesOnlyFor(
                "db",
                server.start(
                        ConfigMethods.RESOLVE_SERVICE_CONFIG,
                        ServiceConfigRequestBuilder.from(request)
                                .options(TestServer.blocking(meta.index()))
                                .build()));
    }

    @Test
    void mergedHealthWakesForTheProxiedService() {
        NodeService proxy = new NodeServiceBuilder()
                .kind("connect-proxy")
                .service("web-proxy")
                .port(21000)
                .proxy(new ConnectProxyConfigBuilder()
                        .destinationServiceName("web")
                        .build())
                .build();
        server.call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node("n1")
                        .address("10.0.0.1")
                        .service(proxy)
                        .build());
        ServiceSpecificRequest request = new ServiceSpecificRequestBuilder()
                .serviceName("web-proxy")
                .mergeCentralConfig(true)
                .build();
        QueryMeta meta = server.call(HealthMethods.SERVICE_NODES, request).meta();

        assertWakesOnlyFor(
                "web",
                server.start(
                        HealthMethods.SERVICE_NODES,
                        ServiceSpecificRequestBuilder.from(request)
                                .options(TestServer.blocking(meta.index()))
                                .build()));
    }
}
