package dev.praetor.agent.dns.edge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

final class DuplicateInstancesTest {

    @Test
    void aNodeHasTheNameOfTheDatacenterThatAnswered() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            Node node = NodeBuilder.from(dns.catalog.node("n1", "10.1.0.1"))
                    .datacenter("old")
                    .meta(Map.of("rack", "r1"))
                    .build();
            dns.catalog.add("api", node, "", 80);
            dns.catalog.add("api", node, "10.1.0.2", 81);

            Message response = dns.queryUdp("api.service.consul", Type.SRV);
            assertThat(TestDns.records(response, Section.ADDITIONAL))
                    .containsExactlyInAnyOrder(
                            "n1.node.dc1.consul. 0 A 10.1.0.1",
                            "0a010002.addr.dc1.consul. 0 A 10.1.0.2",
                            "n1.node.dc1.consul. 0 TXT rack=r1",
                            "n1.node.dc1.consul. 0 TXT rack=r1");
        }
    }

    @Test
    void instancesShareAnSrvRecordOnlyIfTheirServiceAddressesAreEqual() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            Node node = dns.catalog.node("n1", "10.1.0.1");
            dns.catalog.add("api", node, "", 80);
            dns.catalog.add("api", node, "", 80);
            dns.catalog.add("api", node, "10.1.0.1", 80);

            assertThat(dns.queryUdp("api.service.consul", Type.SRV).getSection(Section.ANSWER))
                    .extracting(record -> record.rdataToString())
                    .containsExactlyInAnyOrder("1 1 80 n1.node.dc1.consul.", "1 1 80 0a010001.addr.dc1.consul.");
        }
    }
}
