package dev.praetor.envoy.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckCodec;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeCodec;
import dev.praetor.model.catalog.NodeServiceCodec;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.wire.LooseReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InstanceTest {

    private static final Node NODE = LooseReader.read(
                    Map.of("Node", "n", "Address", "10.0.0.1", "TaggedAddresses", Map.of("wan", "192.0.2.1")),
                    NodeCodec.INSTANCE)
            .value();

    @Test
    void fallsBackToTheAddressesOfTheNode() {
        Instance instance = reduce(entry(Map.of("Port", 80L)));
        assertThat(instance.addressFrom("dc1")).isEqualTo(new ServiceAddress("10.0.0.1", 80));
        assertThat(instance.addressFrom("dc2")).isEqualTo(new ServiceAddress("192.0.2.1", 80));
    }

    @Test
    void prefersTheAddressesOfTheService() {
        assertThat(reduce(entry(Map.of("Address", "10.0.0.2", "Port", 80L))).wan())
                .isEqualTo(new ServiceAddress("10.0.0.2", 80));
        assertThat(reduce(entry(Map.of(
                                "Port",
                                80L,
                                "TaggedAddresses",
                                Map.of("wan", Map.of("Address", "192.0.2.2", "Port", 81L)))))
                        .wan())
                .isEqualTo(new ServiceAddress("192.0.2.2", 81));
    }

    @Test
    void takesTheWorstStatusAndItsWeight() {
        Map<String, Object> service = Map.of("Weights", Map.of("Passing", 10L, "Warning", 3L));
        Instance warning = reduce(entry(service, check("passing", ""), check("warning", "")));
        assertThat(warning.weight()).isEqualTo(3);
        assertThat(warning.healthy(false)).isTrue();
        assertThat(warning.healthy(true)).isFalse();
        assertThat(reduce(entry(service, check("critical", ""), check("warning", "")))
                        .healthy(false))
                .isFalse();
    }

    @Test
    void ignoresCheckOutputAndOrder() {
        CheckServiceNode other = entry(Map.of("Port", 2L));
        assertThat(Instance.of(List.of(entry(Map.of("Port", 1L), check("passing", "a")), other), "db", "dc1"))
                .isEqualTo(Instance.of(List.of(other, entry(Map.of("Port", 1L), check("passing", "b"))), "db", "dc1"));
    }

    @Test
    void takesOnlyTheQueriedServicesVirtualIpFromATerminatingGateway() {
        Map<String, Object> tagged = Map.of(
                "consul-virtual:db",
                Map.of("Address", "240.0.0.1"),
                "consul-virtual:api",
                Map.of("Address", "240.0.0.2"));
        Instance gateway =
                reduce(entry(Map.of("Kind", "terminating-gateway", "Service", "gateway", "TaggedAddresses", tagged)));
        assertThat(gateway.virtualIps()).containsExactly("240.0.0.1");
        assertThat(gateway.service()).isEqualTo("db");
    }

    private static Instance reduce(CheckServiceNode entry) {
        return Instance.of(List.of(entry), "db", "dc1").getFirst();
    }

    private static CheckServiceNode entry(Map<String, Object> service, HealthCheck... checks) {
        return new CheckServiceNode(
                NODE, LooseReader.read(service, NodeServiceCodec.INSTANCE).value(), List.of(checks));
    }

    private static HealthCheck check(String status, String output) {
        return LooseReader.read(Map.of("Status", status, "Output", output), HealthCheckCodec.INSTANCE)
                .value();
    }
}
