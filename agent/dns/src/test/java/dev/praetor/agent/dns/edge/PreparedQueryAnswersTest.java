package dev.praetor.agent.dns.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Type;

/** A prepared query's results are encoded once for all clients while they are unchanged. */
final class PreparedQueryAnswersTest {

    private TestDns dns;

    @BeforeEach
    void start() throws Exception {
        dns = TestDns.with("{}");
        dns.catalog.add("web", dns.catalog.node("alpha", "10.1.0.1"), "", 80);
    }

    @AfterEach
    void stop() {
        dns.close();
    }

    @Test
    void ttlChangeAppliesImmediately() throws Exception {
        dns.catalog.query("find", "web", "10s");
        assertThat(TestDns.answers(dns.queryTcp("find.query.consul", Type.A)))
                .containsExactly("find.query.consul. 10 A 10.1.0.1");
        dns.catalog.query("find", "web", "20s");
        assertThat(TestDns.answers(dns.queryTcp("find.query.consul", Type.A)))
                .containsExactly("find.query.consul. 20 A 10.1.0.1");
    }

    @Test
    void shufflesInstances() throws Exception {
        dns.catalog.add("web", dns.catalog.node("beta", "10.1.0.2"), "", 80);
        dns.catalog.query("find", "web", "");
        Set<String> first = new HashSet<>();
        for (int round = 0; round < 50; round++) {
            first.add(TestDns.answers(dns.queryTcp("find.query.consul", Type.A)).getFirst());
        }
        assertThat(first)
                .containsExactlyInAnyOrder("find.query.consul. 0 A 10.1.0.1", "find.query.consul. 0 A 10.1.0.2");
    }
}
