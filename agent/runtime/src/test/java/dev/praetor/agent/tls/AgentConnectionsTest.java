package dev.praetor.agent.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.agent.config.TlsConfig;
import dev.praetor.agent.config.TlsVersion;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.base.tls.CertificateContent;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TrustAll;
import dev.praetor.build.LiveHeap;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.call.Headers;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.rpc.port.ServerPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The RPC connections of client agents that share an address, each with its own certificate. */
final class AgentConnectionsTest {

    private static final int YAMUX_HEADER = 12;
    private static final short SYN = 1;

    private final EphemeralCa ca = new EphemeralCa("Praetor Cluster CA " + UUID.randomUUID());
    private final KeyPair keys = CertificateAuthority.newKeys();
    private final Loops loops = Loops.create(1);
    private final List<Socket> sockets = new ArrayList<>();
    private ServerPort port;
    private InetSocketAddress address;

    private void listen(boolean verifyIncoming, int connectionsPerClient) throws IOException, TlsException {
        TlsConfig.Listener listener = new TlsConfig.Listener(
                "", "", "own.pem", "", TlsVersion.TLS_1_2, List.of(), List.of(), verifyIncoming, true, true, false);
        InternalTls tls = InternalTls.of(
                new TlsConfig(listener, listener, listener, "", false),
                "dc1",
                "consul",
                ca.issue("server.dc1.consul", "server.dc1.consul"),
                List.of(ca.certificate()));
        port = new ServerPort(
                loops,
                new PortServices((_, body, _) -> Reply.of(body)),
                () -> new PortLimits(Duration.ofMinutes(1), connectionsPerClient),
                new LiveTransport(() -> tls, new NodeConnections()),
                RpcObserver.NONE);
        address = port.bind(new InetSocketAddress("127.0.0.1", 0));
    }

    @AfterEach
    void close() throws IOException {
        port.close();
        loops.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private Identity enrolled(String node) {
        CertificateContent content = EphemeralCa.content(node)
                .hosts("client.dc1.consul", "localhost", "10.0.0.1", "127.0.0.1", "::1")
                .uri("praetor://node/" + node + "/" + new UUID(1, node.hashCode()))
                .uri("praetor://enrolled-at/1")
                .build();
        return new Identity(List.of(ca.sign(content, keys.getPublic()), ca.certificate()), keys.getPrivate());
    }

    /**
     * Makes a call on a new connection, which stays open. Only its socket is kept, so that the heap holds the TLS state of
     * the server's side alone.
     *
     * @return whether the server responded
     */
    private boolean connect(Identity identity) throws IOException, TlsException {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        sockets.add(socket);
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
        byte[] header = Headers.request("Status.Ping", 1);
        ByteBuffer call = ByteBuffer.allocate(1 + YAMUX_HEADER + header.length + 1)
                .put((byte) PortProtocol.MULTIPLEX.code())
                .putShort((short) 0)
                .putShort(SYN)
                .putInt(1)
                .putInt(header.length + 1)
                .put(header)
                .put(Headers.emptyMap());
        try {
            socket.getOutputStream().write(PortProtocol.TLS);
            Socket secure = TlsContexts.with(identity, new TrustAll())
                    .getSocketFactory()
                    .createSocket(socket, "server.dc1.consul", address.getPort(), false);
            secure.getOutputStream().write(call.array());
            return secure.getInputStream().readNBytes(2 * YAMUX_HEADER).length == 2 * YAMUX_HEADER;
        } catch (IOException rejected) {
            return false;
        }
    }

    @Test
    void connectionsCountAgainstTheirNodeInsteadOfTheirAddress() throws Exception {
        listen(true, 2);
        for (String node : List.of("a", "b", "c", "a")) {
            assertThat(connect(enrolled(node))).isTrue();
        }
        assertThat(port.connectionsOf(address.getAddress())).isZero();

        assertThat(connect(enrolled("a"))).isFalse();

        sockets.getFirst().close();
        await().until(() -> connect(enrolled("a")));
    }

    @Test
    void aSharedCertificateCountsAgainstTheAddress() throws Exception {
        listen(true, 1);
        Identity shared = ca.issue("client.dc1.consul", "client.dc1.consul");

        assertThat(connect(shared)).isTrue();
        assertThat(connect(shared)).isFalse();
    }

    @Test
    void anUnverifiedCertificateCountsAgainstTheAddress() throws Exception {
        listen(false, 1);

        assertThat(connect(enrolled("a"))).isTrue();
        assertThat(connect(enrolled("b"))).isFalse();
    }

    @Test
    @Tag("slow")
    void anIdleConnectionTakesLessThanTwentyKilobytes() throws Exception {
        listen(true, 0);
        for (int agent = 0; agent < 3; agent++) {
            connect(enrolled("first" + agent));
        }
        int agents = 60;
        LiveHeap each = LiveHeap.growthPerItem(agents, () -> {
            for (int agent = 0; agent < agents; agent++) {
                assertThat(connect(enrolled("agent" + agent))).isTrue();
            }
        });

        // The measurement includes the client's socket.
        assertThat(each.bytes()).as("%s", each).isLessThan(20_000);
    }
}
