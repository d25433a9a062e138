package dev.praetor.server.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.rpc.ServerAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class PlaintextRpcHintTest {

    private static final String EOF_ERROR = "rpc error making call: EOF";

    private static ServerAddress server(String name, boolean tls) {
        return new ServerAddress("dc1", name, new InetSocketAddress("127.0.0.1", 8300), tls);
    }

    @Test
    void suggestsCertificatesOncePerServer() {
        PlaintextRpcHint hint = new PlaintextRpcHint(server -> true);
        assertThat(hint.remedy(server("s1", true), EOF_ERROR)).contains("requires TLS", "cert_file");
        assertThat(hint.remedy(server("s1", true), EOF_ERROR)).isEmpty();
        assertThat(hint.remedy(server("s2", true), EOF_ERROR)).isNotEmpty();
    }

    @Test
    void givesNoHintForOtherFailures() {
        PlaintextRpcHint hint = new PlaintextRpcHint(server -> true);
        assertThat(hint.remedy(server("s1", false), EOF_ERROR)).isEmpty();
        assertThat(hint.remedy(server("s1", true), "No cluster leader")).isEmpty();
        assertThat(new PlaintextRpcHint(server -> false).remedy(server("s1", true), EOF_ERROR))
                .isEmpty();
    }
}
