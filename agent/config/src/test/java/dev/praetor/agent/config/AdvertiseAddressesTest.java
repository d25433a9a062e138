package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdvertiseAddressesTest {

    private static final String MAIN = "10.1.2.3";

    @ParameterizedTest
    @CsvSource({
        "advertise_addr_ipv4, lan_ipv4, 10.9.9.9",
        "advertise_addr_ipv6, lan_ipv6, fd00::1",
        "advertise_addr_wan_ipv4, wan_ipv4, 192.0.2.1",
        "advertise_addr_wan_ipv6, wan_ipv6, 2001:db8::1"
    })
    void familyKeySetsOnlyItsTag(String key, String tag, String address) throws ConfigException {
        Map<String, String> expected =
                new HashMap<>(Map.of("lan", MAIN, "wan", MAIN, "lan_ipv4", MAIN, "wan_ipv4", MAIN));
        expected.put(tag, address);

        for (String main : List.of(set("bind_addr", MAIN), set("bind_addr", "0.0.0.0"), set("advertise_addr", MAIN))) {
            RuntimeConfig config = ConfigFixture.dev(main, set(key, address));

            assertThat(config.network().advertise()).isEqualTo(MAIN);
            assertThat(config.network().advertiseWan()).isEqualTo(MAIN);
            assertThat(config.node().taggedAddresses()).isEqualTo(expected);
        }
    }

    @Test
    void keyOfTheBoundFamilyAppliesIfDetectionFails() throws ConfigException {
        assertThat(onMultihomedHost(set("advertise_addr_ipv4", "10.0.0.2")).advertise())
                .isEqualTo("10.0.0.2");
        assertThatThrownBy(() -> onMultihomedHost(set("advertise_addr_ipv6", "fd00::1")))
                .hasMessageStartingWith("Multiple private IPv4 addresses found");
    }

    private static NetworkConfig onMultihomedHost(String fragment) throws ConfigException {
        return ConfigLoader.load(
                        ConfigFixture.sources(true, List.of(), set("bind_addr", "0.0.0.0"), fragment),
                        ConfigFixture.host("eth0 10.0.0.1", "eth1 10.0.0.2"))
                .network();
    }

    private static String set(String key, String value) {
        return key + " = \"" + value + "\"";
    }
}
