package dev.praetor.server.peering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.server.TestServer;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PeerAddressesTest {

    @Test
    void prefersTheWanAddressOfAServer() {
        try (TestServer server = new TestServer()) {
            register(server, "10.0.0.1", Map.of("wan", "192.0.2.1"));
            register(server, "10.0.0.2", Map.of());
            assertThat(PeerAddresses.advertised(server.node.consensus().snapshot()))
                    .containsExactlyInAnyOrder("127.0.0.1:8503", "192.0.2.1:8503", "10.0.0.2:8503");
        }
    }

    private static void register(TestServer server, String address, Map<String, String> tagged) {
        server.call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node("server-" + address)
                        .address(address)
                        .taggedAddresses(tagged)
                        .service(new NodeServiceBuilder()
                                .service("consul")
                                .meta(Map.of("grpc_tls_port", "8503"))
                                .build())
                        .build());
    }
}
