package dev.praetor.state.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.SeedSource;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.config.gateway.LinkedServiceBuilder;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntryBuilder;
import dev.praetor.model.mesh.EnableVirtualIpsRequest;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.mesh.VirtualIpRange;
import dev.praetor.model.settings.SettingsUpdate;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.state.Machine;
import dev.praetor.state.settings.SettingsStateModule;
import dev.praetor.state.settings.SettingsTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VirtualIpRangesTest {

    private final Machine machine = new Machine();

    VirtualIpRangesTest() {
        machine.apply(VirtualIpStateModule.ENABLE_VIRTUAL_IPS, new EnableVirtualIpsRequest(1));
    }

    private void setRanges(String ipv4, String ipv6) {
        StoredSettings previous =
                Objects.requireNonNullElse(SettingsTable.stored(machine.snapshot()), StoredSettings.NONE);
        Map<String, String> values =
                Map.of(VirtualIpRange.IPV4_SETTING, '"' + ipv4 + '"', VirtualIpRange.IPV6_SETTING, '"' + ipv6 + '"');
        machine.apply(
                SettingsStateModule.UPDATE_SETTINGS,
                new SettingsUpdate(new StoredSettings(values, List.of()), "", previous, ""));
    }

    /** Returns the error. */
    private String register(String service) {
        return machine.register(
                "n1",
                Machine.service(service, service)
                        .connect(new ServiceConnect(true, null, null))
                        .build());
    }

    private List<String> addresses(String service) {
        ServiceVirtualIp row = VirtualIps.get(machine.snapshot(), service);
        return row == null ? List.of() : row.addresses();
    }

    @Test
    void onlyNewServicesUseANewRange() {
        register("old");
        setRanges("198.18.0.0/16", "fd00:1::/64");
        register("new");
        register("old");
        setRanges("invalid", "");
        register("last");

        assertThat(addresses("old")).containsExactly("240.0.0.1");
        assertThat(addresses("new")).containsExactly("198.18.0.2", "fd00:1::2");
        assertThat(addresses("last")).containsExactly("240.0.0.3");
    }

    @ParameterizedTest
    @CsvSource({"198.18.0.0/30, '', v4 198.18.0.0/30", "'', fd00::/126, v6 fd00::/126"})
    void aFullRangeRejectsARegistrationUntilAddressesAreReleased(String ipv4, String ipv6, String range) {
        setRanges(ipv4, ipv6);
        List.of("a", "b").forEach(this::register);

        assertThat(register("c")).contains(range + " has no address left for service \"c\"");
        assertThat(MeshInstances.of(machine.snapshot(), "c")).isEmpty();
        assertThat(register("a")).isEmpty();

        List.of("a", "b").forEach(service -> machine.deregister("n1", service, ""));
        assertThat(List.of(register("c"), register("d"))).containsOnly("");
    }

    @Test
    void namesTheFirstServiceOfAGatewayThatWouldGetNoAddress() {
        setRanges("198.18.0.0/30", "");
        register("a");

        assertThat(GatewayVirtualIps.shortage(machine.snapshot(), gateway("a", "b", "B")))
                .isEmpty();
        assertThat(GatewayVirtualIps.shortage(machine.snapshot(), gateway("a", "b", "c")))
                .contains("no address left for service \"c\"");
    }

    private static TerminatingGatewayConfigEntry gateway(String... services) {
        return new TerminatingGatewayConfigEntryBuilder()
                .name("gateway")
                .services(Stream.of(services)
                        .map(name -> new LinkedServiceBuilder().name(name).build())
                        .toList())
                .build();
    }

    @ParameterizedTest
    @SeedSource(count = 4)
    void addressesStayUniqueAndUnchangedWhileRangesOverlap(long seed) {
        Random random = new Random(seed);
        List<String> ranges = List.of("240.0.0.0/4", "240.0.0.0/29", "240.0.0.8/29", "240.0.0.4/30", "240.0.0.16/28");
        Map<String, List<String>> assigned = new HashMap<>();
        VirtualIpRange range = VirtualIpRange.DEFAULT_IPV4;
        for (int step = 0; step < 500; step++) {
            String service = "s" + random.nextInt(20);
            if (step % 20 == 19) {
                range = VirtualIpRange.parse(VirtualIpRange.IPV4_SETTING, ranges.get(random.nextInt(ranges.size())));
                setRanges(range.toString(), "fd00::" + random.nextInt(2) + "0/123");
            } else if (assigned.remove(service) != null) {
                machine.deregister("n1", service, "");
            } else if (register(service).isEmpty()) {
                assigned.put(service, addresses(service));
                assertThat(range.member(addresses(service).getFirst())).isNotNull();
            } else {
                for (int number = 1; number <= range.capacity(); number++) {
                    assertThat(assigned.values().stream().map(List::getFirst)).contains(range.address(number));
                }
            }
            assigned.forEach((name, before) -> assertThat(addresses(name)).isEqualTo(before));
            assertThat(assigned.values().stream().flatMap(List::stream)).doesNotHaveDuplicates();
        }
    }

    @Test
    void theDefaultIpv6AddressIsTheOneThatADualStackConsulReturns() {
        assertThat(VirtualIpRange.counterpart("240.0.1.2")).isEqualTo("2000::ffff:0:102");
        assertThat(VirtualIpRange.counterpart("10.0.1.2")).isEqualTo("2000::ffff:fa00:102");
    }

    @ParameterizedTest
    @CsvSource({
        "v4, 10.0.0.0, is not an IPv4 range",
        "v4, fd00::/64, is not an IPv4 range",
        "v6, ::ffff:10.0.0.0/8, is not an IPv6 range",
        "v4, 10.0.0.0/31, at most 30",
        "v6, fd00::/127, at most 126",
        "v4, 64.0.0.0/2, overlaps 127.0.0.0/8",
        "v6, ff02::/64, overlaps ff00::/8",
        "v6, 2000::ffff:0:100/120, part of the default range"
    })
    void rejectsAnUnusableRange(String family, String range, String message) {
        assertThatThrownBy(() -> VirtualIpRange.parse("connect.virtual_ip_cidr_" + family, range))
                .hasMessageContainingAll(range, message);
    }
}
