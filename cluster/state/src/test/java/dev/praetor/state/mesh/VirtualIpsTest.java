package dev.praetor.state.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.SeedSource;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.gateway.LinkedService;
import dev.praetor.model.config.gateway.LinkedServiceBuilder;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntryBuilder;
import dev.praetor.model.mesh.EnableVirtualIpsRequest;
import dev.praetor.model.mesh.ManualVirtualIpsResponse;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.Machine;
import dev.praetor.state.RandomCommands;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Covers semantics.md 4.7 and 12.10. */
class VirtualIpsTest {

    private final Machine machine = new Machine();

    private void enable(int limit) {
        machine.apply(VirtualIpStateModule.ENABLE_VIRTUAL_IPS, new EnableVirtualIpsRequest(limit));
    }

    private void registerProxy(String service) {
        machine.register(
                "n1",
                Machine.service(service + "-proxy", service + "-proxy")
                        .kind("connect-proxy")
                        .port(20)
                        .proxy(new ConnectProxyConfigBuilder()
                                .destinationServiceName(service)
                                .build())
                        .build());
    }

    private String address(String service) {
        ServiceVirtualIp row = VirtualIps.get(machine.snapshot(), service);
        return row == null ? "" : row.address();
    }

    private @Nullable Object assignManual(String service, String... addresses) {
        return machine.apply(
                VirtualIpStateModule.MANUAL_VIRTUAL_IPS,
                new ServiceVirtualIp(name(service), Bytes.EMPTY, List.of(addresses), new RaftIndex(0, 0)));
    }

    private static PeeredServiceName name(String service) {
        return new PeeredServiceName(new ServiceName(service), "");
    }

    @Test
    void earlierRegistrationsGetAddressesInBatchesOldestFirst() {
        List.of("c", "b", "a").forEach(this::registerProxy);
        assertThat(machine.snapshot().table(VirtualIpTables.ASSIGNED).wasWritten())
                .isFalse();
        assertThat(VirtualIps.needsEnabling(machine.snapshot())).isTrue();

        enable(2);
        assertThat(List.of(address("c"), address("b"), address("a"))).containsExactly("240.0.0.1", "240.0.0.2", "");
        assertThat(VirtualIps.needsEnabling(machine.snapshot())).isTrue();

        enable(2);
        assertThat(VirtualIps.needsEnabling(machine.snapshot())).isFalse();
        assertThat(MeshInstances.of(machine.snapshot(), "a").getFirst().taggedAddresses())
                .isEqualTo(Map.of("consul-virtual", new ServiceAddress("240.0.0.3", 20)));
    }

    @Test
    void anAddressIsReusedOnlyAfterTheLastInstanceIsGone() {
        enable(1);
        machine.register("n1", Machine.service("web", "web").build());
        registerProxy("web");
        registerProxy("web");
        assertThat(machine.changes().isEmpty()).isTrue();

        machine.deregister("n1", "web", "");
        registerProxy("db");
        machine.deregister("n1", "web-proxy", "");
        registerProxy("api");
        assertThat(List.of(address("web"), address("db"), address("API")))
                .containsExactly("", "240.0.0.2", "240.0.0.1");
    }

    @Test
    void aManualAddressMovesBetweenServices() {
        enable(1);
        List.of("a", "b").forEach(this::registerProxy);
        assertThat(assignManual("a", "10.0.0.1", "10.0.0.2")).isEqualTo(new ManualVirtualIpsResponse(true, null));
        assertThat(assignManual("missing", "10.0.0.1")).isEqualTo(new ManualVirtualIpsResponse(false, null));
        assertThat(assignManual("b", "10.0.0.2")).isEqualTo(new ManualVirtualIpsResponse(true, List.of(name("a"))));
        assertThat(Objects.requireNonNull(VirtualIps.get(machine.snapshot(), "a"))
                        .manualIps())
                .containsExactly("10.0.0.1");
    }

    @ParameterizedTest
    @SeedSource(count = 4)
    void addressesStayUniqueAndCurrentUnderRandomCommands(long seed) {
        RandomCommands commands = new RandomCommands(seed);
        int checked = 0;
        for (long index = 1; index <= 800; index++) {
            Command command = commands.next(index);
            machine.apply(command.type(), command.request());
            if (index == 100) {
                enable(1_000);
            }
            if (index >= 100) {
                checked += checkAddresses(machine.snapshot());
            }
        }
        assertThat(checked).isPositive();
    }

    private int checkAddresses(StateSnapshot state) {
        assertThat(VirtualIps.serviceNames(state).stream().map(this::address)).doesNotHaveDuplicates();
        for (String kind : VirtualIpStore.ENTRY_KINDS) {
            FindEntries.ofKind(state, kind)
                    .forEach(entry -> assertThat(address(entry.name())).isNotEmpty());
        }
        for (ServiceInstance instance : MeshInstances.all(state)) {
            NodeService service = instance.service();
            assertThat(service.taggedAddresses())
                    .containsEntry(
                            "consul-virtual",
                            new ServiceAddress(address(CatalogTables.destination(service)), service.port()));
        }
        return MeshInstances.all(state).size();
    }

    @Test
    @Tag("slow")
    void rewritingALargeGatewayReleasesOnlyTheUnlistedService() {
        enable(1);
        for (int first = 0; first < 2; first++) {
            String prefix = first == 0 ? "s" : "S";
            List<LinkedService> services = IntStream.range(first, 30_000)
                    .mapToObj(n -> new LinkedServiceBuilder().name(prefix + n).build())
                    .toList();
            machine.apply(
                    MessageType.CONFIG_ENTRY,
                    ConfigBatchRequest.upsert(new TerminatingGatewayConfigEntryBuilder()
                            .name("egress")
                            .services(services)
                            .build()));
        }

        assertThat(List.of(address("s0"), address("s1"))).containsExactly("", "240.0.0.2");
    }
}
