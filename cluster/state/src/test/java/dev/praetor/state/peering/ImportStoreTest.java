package dev.praetor.state.peering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.mesh.EnableVirtualIpsRequest;
import dev.praetor.model.mesh.VirtualIpRange;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.settings.SettingsUpdate;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.state.Machine;
import dev.praetor.state.catalog.ImportedCatalog;
import dev.praetor.state.mesh.VirtualIpStateModule;
import dev.praetor.state.settings.SettingsStateModule;
import dev.praetor.state.table.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ImportStoreTest {

    /** Imports a service's mesh endpoint, and returns its tagged addresses. */
    private static @Nullable Map<String, ServiceAddress> importProxy(Transaction transaction, String service) {
        String name = service + ImportedService.PROXY_SUFFIX;
        NodeService proxy =
                Machine.service(name, name).kind("connect-proxy").port(1).build();
        CheckServiceNode instance =
                new CheckServiceNode(new NodeBuilder().node("n").build(), proxy, List.of());
        ImportStore.put(transaction, "west", new ImportedService("west", name, List.of(instance), 0));
        ImportedService stored = Objects.requireNonNull(ImportedCatalog.get(transaction, "west", name));
        return Objects.requireNonNull(stored.all().getFirst().service()).taggedAddresses();
    }

    @Test
    void importsGetAddressesFromTheLocalRangesAndSucceedWhenThoseAreFull() {
        Machine machine = new Machine();
        StoredSettings ranges = new StoredSettings(
                Map.of(VirtualIpRange.IPV4_SETTING, "\"198.18.0.0/30\"", VirtualIpRange.IPV6_SETTING, "\"fd00::/64\""),
                List.of());
        machine.apply(SettingsStateModule.UPDATE_SETTINGS, new SettingsUpdate(ranges, "", StoredSettings.NONE, ""));
        machine.apply(VirtualIpStateModule.ENABLE_VIRTUAL_IPS, new EnableVirtualIpsRequest(1));
        Transaction transaction = new Transaction(machine.snapshot().tables());

        importProxy(transaction, "a");

        assertThat(importProxy(transaction, "b"))
                .isEqualTo(Map.of(
                        "consul-virtual", new ServiceAddress("198.18.0.2", 1),
                        "consul-virtual-ipv6", new ServiceAddress("fd00::2", 1)));
        assertThat(importProxy(transaction, "c")).isNullOrEmpty();
    }
}
