package dev.praetor.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.proxy.ProxySettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class PinnedServerTest {

    @Test
    @Tag("slow")
    void doesNotRetryASilentServer() throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
            String address = "127.0.0.1:" + server.socket().getLocalPort();

            assertThatThrownBy(() -> PinnedServer.connect(address, "00", "server.dc1.consul"))
                    .hasMessageContaining("TLS handshake timeout");

            server.accept().close();
            server.configureBlocking(false);
            assertThat(server.accept()).isNull();
        }
    }

    @Test
    void retriesAHandshakeThatTheServerEnds() throws IOException, ClientException {
        AtomicInteger connections = new AtomicInteger();
        try (ServerSocket server = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"))) {
            Thread.startVirtualThread(() -> {
                try {
                    while (true) {
                        Socket accepted = server.accept();
                        connections.incrementAndGet();
                        accepted.close();
                    }
                } catch (IOException closed) {
                    // The test is over.
                }
            });

            assertThatThrownBy(
                            () -> PinnedServer.connect("127.0.0.1:" + server.getLocalPort(), "00", "server.dc1.consul"))
                    .isInstanceOf(ClientException.class);
            ConsulClient client = new ConsulClient(
                    Address.parseAll("127.0.0.1:" + server.getLocalPort(), true),
                    new ClientTls(null, null, "", false),
                    ProxySettings.NONE,
                    Map.of());
            assertThatThrownBy(() -> client.get(new Target("/v1/status/leader")))
                    .hasMessageContainingAll(
                            "closed the connection during the TLS handshake", "https_handshake_timeout");
        }
        assertThat(connections).hasValue(2 * ClientTls.MAX_HANDSHAKES);
    }
}
