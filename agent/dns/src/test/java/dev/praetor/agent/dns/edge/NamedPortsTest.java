package dev.praetor.agent.dns.edge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.ServicePort;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Lookups of the form {@code <service>.service.<port>.port.consul}. */
final class NamedPortsTest {

    private final TestDns dns;

    NamedPortsTest() throws Exception {
        dns = TestDns.with("{}");
        dns.catalog.add(
                "api",
                dns.catalog.node("n1", "10.1.0.1"),
                "",
                8080,
                new ServicePort("http", 8080, true),
                new ServicePort("Admin", 9090, false),
                new ServicePort("query", 7070, false));
        dns.catalog.add("api", dns.catalog.node("n2", "10.1.0.2"), "", 80);
    }

    @AfterEach
    void close() {
        dns.close();
    }

    private List<Integer> ports(String name) throws Exception {
        return dns.queryUdp(name, Type.SRV).getSection(Section.ANSWER).stream()
                .map(record -> ((SRVRecord) record).getPort())
                .toList();
    }

    @Test
    void returnsTheNamedPortOfTheInstancesThatHaveIt() throws Exception {
        assertThat(ports("api.service.consul")).containsExactlyInAnyOrder(80, 8080);
        assertThat(ports("api.service.admin.port.consul")).containsExactly(9090);
        assertThat(ports("api.service.http.port.dc1.dc.consul")).containsExactly(8080);
        assertThat(ports("api.service.query.port.dc1.consul")).containsExactly(7070);
        assertThat(ports("_api._tcp.admin.port.consul")).containsExactly(9090);
        assertThat(TestDns.answers(dns.queryUdp("api.service.admin.port.consul", Type.A)))
                .singleElement()
                .asString()
                .endsWith("10.1.0.1");
    }

    @Test
    void anUnknownPortDoesNotExist() throws Exception {
        for (String name : List.of("api.service.grpc.port.consul", "api.service.http.port.admin.port.consul")) {
            assertThat(dns.queryUdp(name, Type.SRV).getRcode()).as(name).isEqualTo(Rcode.NXDOMAIN);
        }
    }

    @Test
    void theParentNamesExistForResolversThatMinimizeQueries() throws Exception {
        for (String name : List.of(
                "port.consul",
                "port.dc1.dc.consul",
                "admin.port.consul",
                "service.admin.port.consul",
                "query.port.consul",
                "service.query.port.consul",
                "query.port.dc1.consul")) {
            Message response = dns.queryUdp(name, Type.A);
            assertThat(response.getRcode()).as(name).isEqualTo(Rcode.NOERROR);
            assertThat(TestDns.answers(response)).isEmpty();
        }
    }
}
