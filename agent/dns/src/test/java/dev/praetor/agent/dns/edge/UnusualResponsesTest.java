package dev.praetor.agent.dns.edge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.ServiceNodeBuilder;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Edge cases, as observed in Consul 1.21.4. */
final class UnusualResponsesTest {

    @Test
    void zeroUdpLimitDropsAllAnswersExceptPtr() throws Exception {
        try (TestDns dns = TestDns.with("{\"dns_config\":{\"udp_answer_limit\":0,\"enable_truncate\":true}}")) {
            dns.catalog.node("alpha", "10.1.0.1");
            Message answer = dns.queryUdp("alpha.node.consul", Type.A);
            assertThat(answer.getRcode()).isEqualTo(Rcode.NOERROR);
            assertThat(answer.getSection(Section.ANSWER)).isEmpty();
            assertThat(answer.getHeader().getFlag(Flags.TC)).isTrue();
            assertThat(dns.queryTcp("alpha.node.consul", Type.A).getSection(Section.ANSWER))
                    .hasSize(1);
            assertThat(dns.queryUdp("1.0.1.10.in-addr.arpa", Type.PTR).getSection(Section.ANSWER))
                    .hasSize(1);
        }
    }

    @Test
    void reverseLookupsSkipInstancesWithAnotherServiceAddress() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            dns.catalog.addressMatches = List.of(
                    new ServiceNodeBuilder()
                            .serviceName("tagged")
                            .serviceAddress("10.1.0.1")
                            .build(),
                    new ServiceNodeBuilder()
                            .serviceName("db")
                            .serviceAddress("10.1.0.2")
                            .build());
            assertThat(TestDns.answers(dns.queryUdp("2.0.1.10.in-addr.arpa", Type.PTR)))
                    .singleElement()
                    .asString()
                    .contains("db.service.");
            assertThat(dns.queryUdp("3.0.1.10.in-addr.arpa", Type.PTR).getRcode())
                    .isEqualTo(Rcode.NXDOMAIN);
        }
    }

    /** Complete responses list the address once per instance, and truncated responses once per target. */
    @Test
    void instancesShareTheNodeAddressInTruncatedResponses() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            Node node = new NodeBuilder()
                    .node("alpha")
                    .address("10.1.0.1")
                    .datacenter("dc1")
                    .meta(Map.of("k", "v".repeat(200)))
                    .build();
            dns.catalog.add("web", node, "", 80);
            dns.catalog.add("web", node, "", 81);
            dns.catalog.add("web", node, "", 82);
            Message complete = dns.queryTcp("web.service.consul", Type.SRV);
            assertThat(complete.getSection(Section.ADDITIONAL)).hasSize(6);
            Message truncated = dns.queryUdp("web.service.consul", Type.SRV);
            assertThat(truncated.getSection(Section.ANSWER)).hasSize(3);
            assertThat(TestDns.records(truncated, Section.ADDITIONAL))
                    .containsExactly("alpha.node.dc1.consul. 0 A 10.1.0.1");
        }
    }

    @Test
    void uppercaseAlternateDomainUsesTheMainSoa() throws Exception {
        try (TestDns dns = TestDns.with("{\"alt_domain\":\"alt.example\"}")) {
            assertThat(authority(dns, "nosuch.service.alt.example")).startsWith("alt.example. 0 SOA ns.alt.example. ");
            assertThat(authority(dns, "nosuch.service.ALT.example")).startsWith("consul. 0 SOA ns.consul. ");
            assertThat(authority(dns, "nosuch.service.CONSUL")).startsWith("consul. 0 SOA ns.consul. ");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.1.0.1",
                "::ffff:10.1.0.1",
                "::FFFF:a01:1",
                "2001:db8::6",
                "2001:0DB8:0:0:0:0:0:0006",
                "fd00::",
                "64:ff9b::a01:1"
            })
    void aReverseLookupReadsOnlyTheNodeWithThatAddressInAnyNotation(String address) throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            dns.catalog.node("alpha", address);
            dns.catalog.node("beta", "10.1.0.11");
            dns.catalog.node("gamma", "2001:db8::7");
            String name = ReverseMap.fromAddress(InetAddress.ofLiteral(address)).toString();
            assertThat(TestDns.answers(dns.queryUdp(name, Type.PTR)))
                    .containsExactly(name + " 0 PTR alpha.node.dc1.consul.");
            assertThat(dns.catalog.listedNodes).hasValue(1);
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs datagrams of 64 KiB")
    void theLargestResponseFitsADatagram() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            for (int i = 0; i < 4200; i++) {
                dns.catalog.add("web", dns.catalog.node("n" + i, "10.1." + i / 256 + "." + i % 256), "", 80);
            }
            Message query = TestDns.query("web.service.consul", Type.A);
            query.addRecord(new OPTRecord(65535, 0, 0), Section.ADDITIONAL);
            assertThat(dns.client().overUdp(query.toWire()).length).isBetween(65_480, 65_507);
        }
    }

    private static String authority(TestDns dns, String name) throws Exception {
        return TestDns.records(dns.queryTcp(name, Type.A), Section.AUTHORITY).getFirst();
    }

    /** Consul sends these in full, which RFC 1035 section 4.2.1 forbids. */
    @Test
    void aSingleAnswerRespectsTheUdpLimit() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            Map<String, String> meta = Map.of("k", "v".repeat(510));
            Node node = new NodeBuilder()
                    .node("alpha")
                    .address("10.1.0.1")
                    .datacenter("dc1")
                    .meta(meta)
                    .build();
            dns.catalog.put(node);
            dns.catalog.add("web", node, "", 80);

            Message service = dns.queryUdp("web.service.consul", Type.SRV);
            assertThat(service.numBytes()).isLessThanOrEqualTo(512);
            assertThat(service.getSection(Section.ANSWER)).hasSize(1);
            assertThat(TestDns.records(service, Section.ADDITIONAL))
                    .containsExactly("alpha.node.dc1.consul. 0 A 10.1.0.1");
            assertThat(service.getHeader().getFlag(Flags.TC)).isFalse();

            Message text = dns.queryUdp("alpha.node.consul", Type.TXT);
            assertThat(text.numBytes()).isLessThanOrEqualTo(512);
            assertThat(text.getHeader().getFlag(Flags.TC)).isTrue();
            assertThat(dns.queryTcp("alpha.node.consul", Type.TXT).getSection(Section.ANSWER))
                    .hasSize(1);
        }
    }
}
