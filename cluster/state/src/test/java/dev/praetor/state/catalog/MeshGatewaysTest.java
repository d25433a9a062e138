package dev.praetor.state.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Locality;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.request.RaftIndex;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeshGatewaysTest {

    private static final Node NODE =
            new NodeBuilder().node("a").address("10.0.0.1").build();
    private static final NodeService SERVICE =
            new NodeServiceBuilder().id("gateway").port(8443).build();
    private static final HealthCheck CHECK =
            new HealthCheckBuilder().checkId("c").status("passing").build();

    private static boolean isSame(Node node, NodeService service, HealthCheck check) {
        return MeshGateways.areSame(
                List.of(new CheckServiceNode(NODE, SERVICE, List.of(CHECK))),
                List.of(new CheckServiceNode(node, service, List.of(check))));
    }

    /**
     * Observed on Consul 1.21.4: after restoring a snapshot whose nodes lost their locality, it leaves the federation
     * state unchanged.
     */
    @Test
    void ignoresLocalityAndIndexes() {
        RaftIndex later = new RaftIndex(7, 9);
        assertThat(isSame(
                        NodeBuilder.from(NODE)
                                .locality(new Locality("eu", "a"))
                                .raftIndex(later)
                                .build(),
                        NodeServiceBuilder.from(SERVICE).raftIndex(later).build(),
                        HealthCheckBuilder.from(CHECK).raftIndex(later).build()))
                .isTrue();
    }

    @Test
    void comparesAddressesPortsAndHealth() {
        assertThat(isSame(NodeBuilder.from(NODE).address("10.0.0.2").build(), SERVICE, CHECK))
                .isFalse();
        assertThat(isSame(NODE, NodeServiceBuilder.from(SERVICE).port(8444).build(), CHECK))
                .isFalse();
        assertThat(isSame(
                        NODE,
                        SERVICE,
                        HealthCheckBuilder.from(CHECK).status("critical").build()))
                .isFalse();
    }

    @Test
    void nullChecksEqualEmptyChecks() {
        assertThat(MeshGateways.areSame(
                        List.of(new CheckServiceNode(NODE, SERVICE, null)),
                        List.of(new CheckServiceNode(NODE, SERVICE, List.of()))))
                .isTrue();
    }
}
