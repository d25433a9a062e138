package dev.praetor.server.endpoint.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.feature.Features;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.SidecarMethods;
import dev.praetor.server.ServerRelease;
import dev.praetor.server.TestCluster;
import dev.praetor.server.TestServer;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.mesh.VirtualIps;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Registrations that use the mesh, in a cluster that is being upgraded. */
class VirtualIpGateTest {

    private static final ServerRelease OLD = new ServerRelease(Set.of(), List.of());
    private static final ServerRelease NEW = new ServerRelease(Features.SUPPORTED, List.of());

    private final TestCluster cluster = new TestCluster(3);

    @AfterEach
    void stop() {
        cluster.close();
    }

    private TestServer start(int number, ServerRelease release) {
        cluster.release = release;
        return cluster.start(number);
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
    void aNativeServiceRegistersWithoutAnAddressAndGetsOneAfterTheUpgrade() {
        TestServer leader = start(0, NEW);
        start(1, NEW);
        TestServer old = start(2, OLD);
        cluster.timers.advance(TestCluster.ELECTION);

        register(leader, "web", true);
        assertThat(UsedFeatures.names(leader.node.consensus().snapshot())).isEmpty();
        assertThat(VirtualIps.get(leader.node.consensus().snapshot(), "web")).isNull();

        old.close();
        start(2, NEW);
        cluster.timers.advance(Duration.ofSeconds(10));
        assertThat(leader.call(
                        SidecarMethods.VIRTUAL_IP_FOR_SERVICE,
                        new ServiceSpecificRequestBuilder().serviceName("web").build()))
                .isEqualTo("240.0.0.1");
    }

    @Test
    void onlyAMeshRegistrationIsAFirstUse() {
        try (TestServer server = new TestServer()) {
            register(server, "plain", false);
            server.call(
                    SidecarMethods.VIRTUAL_IP_FOR_SERVICE,
                    new ServiceSpecificRequestBuilder().serviceName("plain").build());
            assertThat(UsedFeatures.names(server.node.consensus().snapshot())).isEmpty();

            register(server, "web", true);
            assertThat(VirtualIps.get(server.node.consensus().snapshot(), "web"))
                    .isNotNull();
        }
    }
}
