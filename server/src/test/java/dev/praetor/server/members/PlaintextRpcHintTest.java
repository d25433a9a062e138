package dev.praetor.server.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.rpc.ServerAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class PlaintextRpcHintTest {

    private static final String HUNG_UP = "rpc error making call: EOF";

    private static ServerAddress server(String name, boolean tls) {
        return new ServerAddress("dc1", name, new InetSocketAddress("127.0.0.1", 8300), tls);
    }

    @Test
    void suggestsCertificatesOncePerServer() {
        PlaintextRpcHint calls = new PlaintextRpcHint(server -> true);
        assertThat(calls.remedy(server("s1", true), HUNG_UP)).contains("requires TLS", "cert_file");
        assertThat(calls.remedy(server("s1", true), HUNG_UP)).isEmpty();
        assertThat(calls.remedy(server("s2", true), HUNG_UP)).isNotEmpty();
    }

    @Test
    void givesNoHintForOtherFailures() {
        PlaintextRpcHint calls = new PlaintextRpcHint(server -> true);
        assertThat(calls.remedy(server("s1", false), HUNG_UP)).isEmpty();
        assertThat(calls.remedy(server("s1", true), "No cluster leader")).isEmpty();
        assertThat(new PlaintextRpcHint(server -> false).remedy(server("s1", true), HUNG_UP))
                .isEmpty();
    }
}
