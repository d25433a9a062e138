package dev.praetor.server.endpoint.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.SidecarMethods;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.mesh.VirtualIps;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Registrations that use the mesh, which enable virtual IPs. */
class VirtualIpGateTest {

    private final TestCluster cluster = new TestCluster(3);

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static void register(TestServer server, String name, boolean connectNative) {
        NodeService service = new NodeServiceBuilder()
                .service(name)
                .port(80)
                .connect(new ServiceConnect(connectNative, null, null))
                .build();
        server.call(
                CatalogMethods.REGISTER,
                new RegisterRequestBuilder()
                        .node("n1")
                        .address("10.0.0.1")
                        .service(service)
                        .build());
    }

    @Test
    void aNativeServiceGetsAnAddressWhileAServerIsDown() {
        TestServer leader = cluster.start(0);
        cluster.start(1);
        cluster.timers.advance(TestCluster.ELECTION);

        register(leader, "web", true);
        assertThat(leader.call(
                        SidecarMethods.VIRTUAL_IP_FOR_SERVICE,
                        new ServiceSpecificRequestBuilder().serviceName("web").build()))
                .isEqualTo("240.0.0.1");
    }

    @Test
    void onlyAMeshRegistrationEnablesThem() {
        try (TestServer server = new TestServer()) {
            register(server, "plain", false);
            server.call(
                    SidecarMethods.VIRTUAL_IP_FOR_SERVICE,
                    new ServiceSpecificRequestBuilder().serviceName("plain").build());
            assertThat(VirtualIps.isEnabled(server.node.consensus().snapshot())).isFalse();

            register(server, "web", true);
            assertThat(VirtualIps.get(server.node.consensus().snapshot(), "web"))
                    .isNotNull();
        }
    }
}
