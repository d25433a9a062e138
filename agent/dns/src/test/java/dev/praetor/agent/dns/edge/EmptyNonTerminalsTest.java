package dev.praetor.agent.dns.edge;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Resolvers that minimize query names (RFC 9156) can find services, because empty non-terminals exist (RFC 8020). */
final class EmptyNonTerminalsTest {

    private final TestDns dns;

    EmptyNonTerminalsTest() throws Exception {
        dns = TestDns.with("{}");
        dns.catalog.add("web", dns.catalog.node("db1.example.com", "10.1.0.1"), "", 80);
    }

    @AfterEach
    void close() {
        dns.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "consul",
                "service.consul",
                "node.consul",
                "addr.consul",
                "connect.consul",
                "dc1.consul",
                "dc.consul",
                "dc1.dc.consul",
                "service.dc1.consul",
                "node.dc1.dc.consul",
                "_tcp.service.consul",
                "peer.consul",
                "west.peer.consul",
                "service.west.peer.consul",
                "_tcp.service.west.peer.consul",
                "SERVICE.Consul"
            })
    void existsWithoutRecords(String name) throws Exception {
        for (int type : new int[] {Type.A, Type.AAAA, Type.TXT}) {
            Message answer = dns.queryUdp(name, type);
            assertThat(answer.getRcode()).as(name).isEqualTo(Rcode.NOERROR);
            assertThat(TestDns.answers(answer)).isEmpty();
            assertThat(TestDns.records(answer, Section.AUTHORITY))
                    .singleElement()
                    .asString()
                    .contains(" SOA ");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "foo.consul",
                "service.dc2.consul",
                "dc2.consul",
                "none.service.consul",
                "_udp.service.consul",
                "com.node.consul",
                "example.com.node.dc1.consul",
                "ample.com.node.consul",
                "v1.none.service.consul",
                "9.9.9.10.in-addr.arpa",
                "web.srv.consul",
                "x.y.z.consul"
            })
    void doesNotExist(String name) throws Exception {
        assertThat(dns.queryUdp(name, Type.A).getRcode()).as(name).isEqualTo(Rcode.NXDOMAIN);
        assertThat(dns.catalog.listedNodes).hasValue(0);
    }

    /** The service's address is a node name, and that node has only an IPv4 address. */
    @Test
    void aaaaQueryReturnsOnlyIpv6Addresses() throws Exception {
        dns.catalog.add("alias", dns.catalog.node("n1", "10.1.0.3"), "n1.node.consul", 81);
        assertThat(TestDns.answers(dns.queryUdp("alias.service.consul", Type.A)))
                .containsExactly("alias.service.consul. 0 CNAME n1.node.consul.", "n1.node.consul. 0 A 10.1.0.3");
        assertThat(TestDns.answers(dns.queryUdp("alias.service.consul", Type.AAAA)))
                .containsExactly("alias.service.consul. 0 CNAME n1.node.consul.");
    }

    @Test
    void resolvesANewNodeImmediately() throws Exception {
        assertThat(dns.queryUdp("mail.org.node.consul", Type.A).getRcode()).isEqualTo(Rcode.NXDOMAIN);
        dns.catalog.node("mail.org", "10.1.0.2");
        assertThat(dns.queryUdp("mail.org.node.consul", Type.A).getRcode()).isEqualTo(Rcode.NOERROR);
    }
}
