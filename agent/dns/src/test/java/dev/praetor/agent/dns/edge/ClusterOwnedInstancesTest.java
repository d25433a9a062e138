package dev.praetor.agent.dns.edge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.Node;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

final class ClusterOwnedInstancesTest {

    @Test
    void omitsInstancesWithoutAnAddress() throws Exception {
        try (TestDns dns = TestDns.with("{}")) {
            Node shared = dns.catalog.node(Agentless.NODE, Agentless.ADDRESS);
            dns.catalog.add("api", shared, "10.1.0.1", 80);
            dns.catalog.add("api", shared, "", 81);
            dns.catalog.add("socket", shared, "", 0);

            assertThat(TestDns.answers(dns.queryUdp("api.service.consul", Type.A)))
                    .singleElement()
                    .asString()
                    .endsWith("10.1.0.1");
            assertThat(TestDns.answers(dns.queryUdp("api.service.consul", Type.SRV)))
                    .singleElement()
                    .asString()
                    .contains(" 80 ");
            assertThat(dns.queryUdp("socket.service.consul", Type.A).getRcode()).isEqualTo(Rcode.NXDOMAIN);
        }
    }
}
