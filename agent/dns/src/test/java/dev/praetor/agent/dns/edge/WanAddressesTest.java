package dev.praetor.agent.dns.edge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.catalog.ServicePort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Which address of a node or an instance in another datacenter each query type returns. */
final class WanAddressesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # tagged addresses                     | A         | AAAA            | SRV and ANY
        lan=10.0.0.1                           | 10.0.0.1  |                 | 10.0.0.1
        wan=192.0.2.1                          | 192.0.2.1 |                 | 192.0.2.1
        wan_ipv4=192.0.2.4                     | 192.0.2.4 |                 | 192.0.2.4
        wan=192.0.2.1 wan_ipv4=192.0.2.4       | 192.0.2.4 |                 | 192.0.2.4
        wan=192.0.2.1 wan_ipv4=10.0.0.1        | 192.0.2.1 |                 | 192.0.2.1
        wan=192.0.2.1 lan_ipv4=10.0.0.1        | 192.0.2.1 |                 | 192.0.2.1
        wan=1:2:3:4:5:6:7:1 wan_ipv4=192.0.2.4 | 192.0.2.4 | 1:2:3:4:5:6:7:1 | 192.0.2.4
        wan=192.0.2.1 wan_ipv6=1:2:3:4:5:6:7:6 | 192.0.2.1 | 1:2:3:4:5:6:7:6 | 1:2:3:4:5:6:7:6
        """)
    void translatesAddresses(String tags, String ipv4, String ipv6, String preferred) throws Exception {
        Map<String, String> ofNode = new HashMap<>();
        Map<String, ServiceAddress> ofService = new HashMap<>();
        for (String tag : tags.split(" ", -1)) {
            String[] parts = tag.split("=", 2);
            ofNode.put(parts[0], parts[1]);
            ofService.put(parts[0], new ServiceAddress(parts[1], 0));
        }
        try (TestDns dns = TestDns.with("{\"datacenter\": \"dc2\", \"translate_wan_addrs\": true}")) {
            Node tagged = NodeBuilder.from(dns.catalog.node("n1", "10.0.0.1"))
                    .taggedAddresses(ofNode)
                    .build();
            dns.catalog.add("on-node", tagged, "", 80);
            dns.catalog.add(
                    dns.catalog.node("n2", "10.0.0.2"),
                    new NodeServiceBuilder()
                            .service("own")
                            .address("10.0.0.1")
                            .port(80)
                            .taggedAddresses(ofService)
                            .build());

            for (String name :
                    new String[] {"n1.node.dc1.consul", "on-node.service.dc1.consul", "own.service.dc1.consul"}) {
                assertThat(address(dns.queryUdp(name, Type.A), Section.ANSWER))
                        .as(name)
                        .isEqualTo(ipv4);
                assertThat(address(dns.queryUdp(name, Type.AAAA), Section.ANSWER))
                        .as(name)
                        .isEqualTo(ipv6);
                assertThat(address(dns.queryUdp(name, Type.ANY), Section.ANSWER))
                        .as(name)
                        .isEqualTo(preferred);
                if (name.contains(".service.")) {
                    assertThat(address(dns.queryUdp(name, Type.SRV), Section.ADDITIONAL))
                            .as(name)
                            .isEqualTo(preferred);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # translates | name                                 | address   | port
        true         | api.service.dc1.consul               | 192.0.2.1 | 8443
        true         | api.service.admin.port.dc1.dc.consul | 192.0.2.1 | 9090
        false        | api.service.dc1.consul               | 10.0.0.1  | 80
        """)
    void usesTheWanPortUnlessTheQueryNamesOne(boolean translates, String name, String address, int port)
            throws Exception {
        try (TestDns dns = TestDns.with("{\"datacenter\": \"dc2\", \"translate_wan_addrs\": " + translates + "}")) {
            dns.catalog.add(
                    dns.catalog.node("n1", "10.0.0.1"),
                    new NodeServiceBuilder()
                            .service("api")
                            .port(80)
                            .ports(List.of(new ServicePort("http", 80, true), new ServicePort("admin", 9090, false)))
                            .taggedAddresses(Map.of("wan", new ServiceAddress("192.0.2.1", 8443)))
                            .build());

            Message response = dns.queryUdp(name, Type.SRV);

            assertThat(address(response, Section.ADDITIONAL)).isEqualTo(address);
            assertThat(response.getSection(Section.ANSWER))
                    .extracting(record -> ((SRVRecord) record).getPort())
                    .containsExactly(port);
        }
    }

    private static String address(Message response, int section) {
        return response.getSection(section).stream()
                .filter(record -> record.getType() == Type.A || record.getType() == Type.AAAA)
                .map(record -> record.rdataToString())
                .reduce((first, second) -> first + " " + second)
                .orElse(null);
    }
}
