package dev.praetor.agent.dns.edge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/** The catalog accepts data that DNS cannot carry as it is. That must not hide the other instances of a service. */
final class UnencodableDataTest {

    @Test
    void longMetadataIsSplitIntoSeveralStrings() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            Node node = new NodeBuilder()
                    .node("alpha")
                    .address("10.1.0.1")
                    .meta(Map.of("k", "v".repeat(512)))
                    .build();
            dns.catalog.add("web", node, "", 80);
            assertThat(TestDns.answers(dns.queryTcp("web.service.consul", Type.SRV)))
                    .containsExactly("web.service.consul. 0 SRV 1 1 80 alpha.node.dc1.consul.");
            TXTRecord text = (TXTRecord) dns.queryTcp("alpha.node.consul", Type.TXT)
                    .getSection(Section.ANSWER)
                    .getFirst();
            assertThat(text.getStrings()).containsExactly("k=" + "v".repeat(253), "v".repeat(255), "vvvv");
        }
    }

    @Test
    void aNodeWithAnInvalidNameIsReachedByItsAddress() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            Node node = dns.catalog.node("n".repeat(64), "10.1.0.1");
            dns.catalog.add("web", node, "", 80);
            assertThat(TestDns.answers(dns.queryTcp("web.service.consul", Type.SRV)))
                    .containsExactly("web.service.consul. 0 SRV 1 1 80 0a010001.addr.dc1.consul.");

            dns.catalog.add("consul", node, "", 8300);
            dns.catalog.add("consul", dns.catalog.node("beta", "10.1.0.2"), "", 8300);
            assertThat(TestDns.answers(dns.queryTcp("consul", Type.NS)))
                    .containsExactly("consul. 0 NS beta.node.dc1.consul.");
        }
    }

    @Test
    void anInstanceWithAnInvalidHostNameIsOmitted() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            Node node = dns.catalog.node("alpha", "10.1.0.1");
            dns.catalog.add("web", node, "db..example", 80);
            for (int type : new int[] {Type.A, Type.SRV}) {
                Message none = dns.queryTcp("web.service.consul", type);
                assertThat(none.getRcode()).isEqualTo(Rcode.NOERROR);
                assertThat(TestDns.answers(none)).isEmpty();
            }
            dns.catalog.add("web", node, "db.example", 81);
            assertThat(TestDns.answers(dns.queryTcp("web.service.consul", Type.SRV)))
                    .containsExactly("web.service.consul. 0 SRV 1 1 81 db.example.");
            assertThat(TestDns.answers(dns.queryTcp("web.service.consul", Type.A)))
                    .containsExactly("web.service.consul. 0 CNAME db.example.");
        }
    }

    @Test
    void aNodeWithAnInvalidAddressFailsOnlyItsOwnLookup() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            dns.catalog.node("bad", "db..example");
            dns.catalog.add("web", dns.catalog.node("alpha", "10.1.0.1"), "bad.node.consul", 80);
            assertThat(dns.queryTcp("bad.node.consul", Type.A).getRcode()).isEqualTo(Rcode.SERVFAIL);
            assertThat(TestDns.answers(dns.queryTcp("web.service.consul", Type.SRV)))
                    .hasSize(1);
        }
    }
}
