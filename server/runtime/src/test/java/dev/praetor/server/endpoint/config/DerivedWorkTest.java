package dev.praetor.server.endpoint.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.server.TestServer;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DerivedWorkTest {

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private TestServer.Call<?> write(String kind, String name, String field, Object value) {
        return server.start(
                ConfigMethods.APPLY,
                ConfigBatchRequest.upsert(EntryReader.read(Map.of("Kind", kind, "Name", name, field, value))));
    }

    private static List<Object> list(int size, IntFunction<Object> element) {
        return IntStream.range(0, size).mapToObj(element).toList();
    }

    private TestServer.Call<?> writeFailover(String... spellings) {
        List<Object> targets =
                list(5000, n -> Map.of("Service", spellings[n % spellings.length], "Datacenter", "d" + n));
        return write("service-resolver", "web", "Failover", Map.of("*", Map.of("Targets", targets)));
    }

    @Test
    void limitsFailoverTargetsTimesSpellings() {
        assertThat(writeFailover("web", "Web").value()).isEqualTo(true);
        assertThat(writeFailover("web", "Web", "wEb", "weB", "WEb", "WeB", "wEB", "WEB")
                        .error())
                .contains("validating the resolver exceeds the limit of 8 MiB");
    }

    @Test
    void limitsLinkedServicesTimesGatewayInstances() {
        List<Object> services = list(20_000, n -> Map.of("Name", "s" + n));
        for (long n = 0; n <= HeapShare.GATEWAY_LINKS.bytes() / (192L * services.size()); n++) {
            server.call(
                    CatalogMethods.REGISTER,
                    new RegisterRequestBuilder()
                            .node("n" + n)
                            .address("127.0.0.1")
                            .service(new NodeServiceBuilder()
                                    .kind("terminating-gateway")
                                    .service("egress")
                                    .port(8443)
                                    .build())
                            .build());
        }

        assertThat(write("terminating-gateway", "egress", "Services", services).error())
                .contains("virtual IPs to each gateway instance exceeds the limit");
        assertThat(write("terminating-gateway", "egress", "Services", services.subList(0, 10))
                        .value())
                .isEqualTo(true);
    }
}
