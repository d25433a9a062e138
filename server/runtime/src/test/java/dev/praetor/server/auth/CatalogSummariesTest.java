package dev.praetor.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.HealthCounts;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.catalog.ServiceSummaries;
import dev.praetor.model.catalog.ServiceSummary;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.ServiceDumpRequestBuilder;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.GatewayMethods;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.SidecarMethods;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A server sends summaries instead of instances, and counts only what the token may read. */
class CatalogSummariesTest {

    private final AclServer acl = new AclServer();

    @AfterEach
    void close() {
        acl.close();
    }

    private void register(String node, String service, int number, String status) {
        acl.asRoot(CatalogMethods.REGISTER, """
            'Node': '%1$s', 'Address': '10.0.0.1', 'Service': {'Service': '%2$s', 'ID': '%2$s%3$d'},
            'Check': {'CheckID': '%2$s%3$d', 'ServiceID': '%2$s%3$d', 'Status': '%4$s'}
            """.formatted(node, service, number, status));
    }

    /** Returns the response as a client agent decodes it. */
    private IndexedNodesWithGateways read(String secret, String summary) {
        var request = new ServiceDumpRequestBuilder()
                .summary(summary)
                .options(new QueryOptionsBuilder().token(secret).build())
                .build();
        var codec = InternalMethods.SERVICE_DUMP.replyCodec();
        return MsgpackReader.decode(
                MsgpackWriter.encode(acl.server.call(InternalMethods.SERVICE_DUMP, request), codec), codec);
    }

    private long bytesOf(String summary) {
        return MsgpackWriter.sizeOf(read(AclServer.ROOT, summary), InternalMethods.SERVICE_DUMP.replyCodec());
    }

    @Test
    void summariesDoNotGrowWithTheInstances() {
        for (int number = 0; number < 10; number++) {
            register("n1", "web", number, number == 0 ? "critical" : "passing");
        }
        long health = bytesOf("health");
        long services = bytesOf("services-with-instances");
        for (int number = 10; number < 100; number++) {
            register("n1", "web", number, "passing");
        }

        assertThat(bytesOf("health")).isLessThan(health + 10);
        assertThat(bytesOf("services-with-instances")).isLessThan(services + 10);
        assertThat(read(AclServer.ROOT, "health").health()).isEqualTo(new HealthCounts(false, 0, 0, 1, 0, 0, 0, 0, 0));
    }

    @Test
    void summariesOmitHiddenRows() {
        register("n1", "web", 1, "passing");
        register("n2", "web", 2, "critical");
        register("n1", "db", 1, "critical");
        acl.asRoot(
                CatalogMethods.REGISTER,
                "'Node': 'bare', 'Address': '10.0.0.2', 'Check': {'CheckID': 'up', 'Status': 'critical'}");
        String narrow = acl.secret("node 'n1' { policy = 'read' } service 'web' { policy = 'read' }");
        String allButBare = acl.secret(
                "node_prefix '' { policy = 'read' } node 'bare' { policy = 'deny' } service_prefix '' { policy ="
                        + " 'read' }");

        assertThat(read(AclServer.ROOT, "health").health()).isEqualTo(new HealthCounts(false, 1, 0, 1, 0, 0, 1, 0, 0));
        assertThat(read(AclServer.ROOT, "health").meta().resultsFilteredByAcls())
                .isFalse();
        assertThat(read(allButBare, "health").health()).isEqualTo(new HealthCounts(false, 1, 0, 1, 0, 0, 0, 0, 0));
        assertThat(read(allButBare, "health").meta().resultsFilteredByAcls()).isTrue();
        assertThat(read(narrow, "health").health()).isEqualTo(new HealthCounts(false, 0, 0, 0, 0, 0, 0, 0, 0));
        assertThat(read(acl.secret("key 'k' { policy = 'read' }"), "health")
                        .health()
                        .isEmpty())
                .isTrue();
        assertThat(read(narrow, "services-with-instances").summaries())
                .isEqualTo(ServiceSummaries.of(read(narrow, ""), true))
                .extracting(ServiceSummary::instanceCount)
                .containsExactly(1);
    }

    private <R> R read(Method<ServiceSpecificRequest, R> method, String service, @Nullable Boolean summarize) {
        var request = new ServiceSpecificRequestBuilder()
                .serviceName(service)
                .summarize(summarize)
                .options(new QueryOptionsBuilder().token(AclServer.ROOT).build())
                .build();
        var codec = method.replyCodec();
        return MsgpackReader.decode(MsgpackWriter.encode(acl.server.call(method, request), codec), codec);
    }

    private <R> long bytesOf(Method<ServiceSpecificRequest, R> method, String service) {
        return MsgpackWriter.sizeOf(read(method, service, true), method.replyCodec());
    }

    @Test
    void theNeighborsOfAServiceAndOfAGatewayAreSummarized() {
        acl.asRoot(CatalogMethods.REGISTER, """
            'Node': 'n1', 'Address': '10.0.0.1', 'Service': {'Service': 'app-proxy', 'Kind': 'connect-proxy', 'Port': 1,
            'Proxy': {'DestinationServiceName': 'app', 'Upstreams': [{'DestinationName': 'web', 'LocalBindPort': 2}]}}
            """);
        acl.server.call(
                ConfigMethods.APPLY,
                new ConfigEntryRequest(
                        "",
                        "upsert",
                        EntryReader.read(Map.of(
                                "Kind",
                                "terminating-gateway",
                                "Name",
                                "edge",
                                "Services",
                                List.of(Map.of("Name", "web")))),
                        new WriteRequest(AclServer.ROOT)));
        IntStream.range(0, 10).forEach(number -> register("n1", "web", number, "passing"));
        long topology = bytesOf(SidecarMethods.SERVICE_TOPOLOGY, "app");
        long gateway = bytesOf(GatewayMethods.GATEWAY_SERVICE_DUMP, "edge");

        IntStream.range(10, 100).forEach(number -> register("n1", "web", number, "passing"));

        assertThat(bytesOf(SidecarMethods.SERVICE_TOPOLOGY, "app")).isLessThan(topology + 10);
        assertThat(bytesOf(GatewayMethods.GATEWAY_SERVICE_DUMP, "edge")).isLessThan(gateway + 10);
        assertThat(read(SidecarMethods.SERVICE_TOPOLOGY, "app", true).serviceTopology())
                .isEqualTo(read(SidecarMethods.SERVICE_TOPOLOGY, "app", null)
                        .serviceTopology()
                        .summarized());
        assertThat(read(GatewayMethods.GATEWAY_SERVICE_DUMP, "edge", null).dump())
                .hasSize(100);
        assertThat(read(GatewayMethods.GATEWAY_SERVICE_DUMP, "edge", true).summaries())
                .extracting(ServiceSummary::instanceCount)
                .containsExactly(100);
    }
}
