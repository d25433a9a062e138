package dev.praetor.state.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.ServiceNode;
import dev.praetor.state.Machine;
import dev.praetor.state.table.HeapSize;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.TableVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressIndexTest {

    private final Machine machine = new Machine();

    private void register(String node, String address) {
        machine.register(Machine.node(node)
                .address(address)
                .service(Machine.service("web", "web").address(address).build())
                .build());
    }

    private void assertAt(String address, String... nodes) {
        assertThat(machine.query(new ListNodesAtAddress(Scope.LOCAL, address)))
                .map(Node::node)
                .containsExactly(nodes);
        assertThat(machine.query(new ListInstancesAtAddress(Scope.LOCAL, address)))
                .map(ServiceNode::node)
                .containsExactly(nodes);
    }

    @Test
    void followsAChangeOfAddress() {
        register("b", "10.0.0.1");
        register("a", "10.0.0.1");
        assertAt("10.0.0.1", "a", "b");
        register("a", "10.0.0.11");
        assertAt("10.0.0.1", "b");
        assertAt("10.0.0.11", "a");
    }

    @Test
    void separatesAddressesWithTheSameHash() {
        register("a", "Aa");
        register("b", "BB");
        assertAt("BB", "b");
    }

    @Test
    void anUnknownAddressVisitsNoRow() {
        for (int node = 0; node < 1000; node++) {
            register("n" + node, "10.0." + node / 250 + "." + node % 250);
        }
        byte[] prefix = CatalogTables.addressKey(Scope.LOCAL, "10.0.1.251").build();
        assertThat(List.of(
                        machine.snapshot().table(CatalogTables.NODES).rows(CatalogTables.NODES_BY_ADDRESS),
                        machine.snapshot().table(CatalogTables.SERVICES).rows(CatalogTables.SERVICES_BY_ADDRESS)))
                .allMatch(index -> index.size() == 1000 && !index.hasPrefix(prefix));
    }

    @Test
    void usesNoQuota() {
        machine.register("n", Machine.service("web", "web").build());
        TableVersion<ServiceInstance> before = machine.snapshot().table(CatalogTables.SERVICES);
        register("n", "10.0.0.1");
        TableVersion<ServiceInstance> after = machine.snapshot().table(CatalogTables.SERVICES);
        assertThat(before.rows(CatalogTables.SERVICES_BY_ADDRESS).size()).isZero();
        assertThat(after.heapBytes() - before.heapBytes())
                .isEqualTo(HeapSize.of(after.rows().first())
                        - HeapSize.of(before.rows().first()));
    }
}
