package dev.praetor.cli.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.terminal.Terminal;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A request that fails in training leaves its code out of the cache, and nothing else would report that. */
@Tag("slow")
final class TrainingRequestsTest {

    @Test
    void everyRequestSucceeds() throws Exception {
        InetSocketAddress dns = new InetSocketAddress("127.0.0.1", Ports.free());
        try (DevAgent agent = DevAgent.start("""
            ports { dns = %d }
            telemetry { prometheus_retention_time = "1m" }
            acl { enabled = true default_policy = "deny" tokens { initial_management = "root" agent = "root" dns = "root" } }
            """.formatted(dns.getPort()))) {
            Terminal terminal = new Terminal(
                    InputStream.nullInputStream(), System.out, System.err, Map.of("CONSUL_HTTP_ADDR", agent.address()));
            ConsulClient root = new ClientFlags().connect(terminal, "root");
            await().until(() -> root.get(new Target("/v1/connect/ca/roots"))
                            .text()
                            .contains("RootCert")
                    && root.get(new Target("/v1/health/service/consul")).text().contains("n1"));
            for (String kind : List.of("agent", "client")) {
                TrainingRequests requests = new TrainingRequests(kind, agent.address(), dns);
                assertThat(requests.send("once", 0, root)).isEmpty();
                InetSocketAddress http = new InetSocketAddress(
                        "127.0.0.1", Integer.parseInt(agent.address().replace("127.0.0.1:", "")));
                new TrainingLoad(List.of(http), requests.applicationToken).run(Duration.ZERO);
                ConsulClient operator = new ClientFlags().connect(terminal, requests.operatorToken);
                for (int round = 0; round < 2; round++) {
                    assertThat(requests.send("often", round, operator)).isEmpty();
                }
            }
        }
    }
}
