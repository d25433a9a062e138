package dev.praetor.grpc.peering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.catalog.ServicePort;
import dev.praetor.model.catalog.Weights;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.catalog.ImportedCatalog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExportedInstancesTest {

    private static final ServiceAddress WAN = new ServiceAddress("198.51.100.1", 443);

    private static NodeBuilder node() {
        return new NodeBuilder()
                .id("id")
                .node("n1")
                .address("10.0.0.1")
                .datacenter("dc1")
                .taggedAddresses(Map.of("wan", "198.51.100.1"))
                .meta(Map.of("rack", "a"));
    }

    private static NodeServiceBuilder service() {
        return new NodeServiceBuilder()
                .id("web-1")
                .service("web")
                .tags(List.of("v1"))
                .address("10.0.0.2")
                .meta(Map.of("version", "1"))
                .port(80)
                .ports(List.of(new ServicePort("http", 80, true)))
                .socketPath("/run/web")
                .weights(new Weights(3, 1))
                .enableTagOverride(true)
                .taggedAddresses(Map.of("wan", WAN));
    }

    private static HealthCheck check(String status) {
        return new HealthCheckBuilder()
                .checkId(status)
                .status(status)
                .output("private")
                .build();
    }

    @Test
    void aPeerSeesTheAddressesMetadataAndWorstStatusButNothingLocal() {
        CheckServiceNode local = new CheckServiceNode(
                node().raftIndex(new RaftIndex(1, 2)).build(),
                service()
                        .taggedAddresses(Map.of(
                                "wan",
                                WAN,
                                "consul-virtual",
                                new ServiceAddress("240.0.0.1", 80),
                                "consul-virtual-ipv6",
                                new ServiceAddress("fd00::1", 80)))
                        .connect(new ServiceConnect(true, null, null))
                        .raftIndex(new RaftIndex(3, 4))
                        .build(),
                List.of(check("passing"), check("unknown")));

        byte[] sent = StreamProto.PLAIN_INSTANCES.encode(
                new StreamProto.Instances(ExportedInstances.ofService(List.of(local))));

        CheckServiceNode received = StreamProto.INSTANCES.decode(sent).nodes().getFirst();
        CheckServiceNode expected = new CheckServiceNode(
                node().build(),
                service().build(),
                List.of(new HealthCheckBuilder()
                        .node("n1")
                        .checkId("web-1:overall-check")
                        .name("overall-check")
                        .status("warning")
                        .serviceId("web-1")
                        .serviceName("web")
                        .build()));
        assertThat(StreamProto.INSTANCES.encode(new StreamProto.Instances(List.of(received))))
                .isEqualTo(StreamProto.INSTANCES.encode(new StreamProto.Instances(List.of(expected))));
        assertThat(ImportedCatalog.node(received)).isEqualTo(node().build());
    }
}
