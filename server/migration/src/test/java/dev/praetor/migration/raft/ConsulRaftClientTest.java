package dev.praetor.migration.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.Dialer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the client against a server that stalls or misbehaves. */
final class ConsulRaftClientTest {
    private static final RaftServer SELF = new RaftServer("id", "127.0.0.1:1");
    private static final AppendEntries HEARTBEAT = AppendEntries.heartbeat(7);

    private final Loops loops = Loops.create(1);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ConsulRaftClient client = new ConsulRaftClient(new Dialer(loops, TransportSecurity.PLAIN), SELF);
    private final ServerSocket listener;
    private final ServerAddress server;

    ConsulRaftClientTest() throws IOException {
        listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        server = new ServerAddress("dc1", "c1", (InetSocketAddress) listener.getLocalSocketAddress(), false);
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        threads.close();
        listener.close();
        loops.close();
    }

    @Test
    void timesOutWithoutAResponse() {
        assertThatThrownBy(() -> client.timeoutNow(server, Duration.ofMillis(200)))
                .hasMessage("TimeoutNow to c1 at " + server.hostAndPort() + " failed: no response within 200 ms");
    }

    @Test
    void timesOutIfTheServerStopsReading() {
        byte[] state = new byte[16 << 20];
        InstallSnapshot request = new InstallSnapshot(7, 9, 7, List.of(SELF), 9, state.length);

        assertThatThrownBy(() -> client.installSnapshot(
                        server, request, new ByteArrayInputStream(state), Duration.ofMillis(300)))
                .hasMessageEndingWith("no response within 300 ms");
    }

    @Test
    void rejectsAnOversizedResponseFromItsHeader() throws IOException {
        Future<RaftResponse> call = heartbeat();
        try (Socket socket = accept()) {
            socket.getOutputStream().write(new byte[] {(byte) 0xdb, 0x7f, 0, 0, 0});

            assertThatThrownBy(call::get).hasMessageEndingWith("message exceeds the limit of 16384 bytes");
        }
    }

    @Test
    void reusesAConnectionWhileAnotherIsStalled() throws Exception {
        Future<RaftResponse> stalled = heartbeat();
        try (Socket _ = accept()) {
            Future<RaftResponse> first = heartbeat();
            try (Socket socket = accept()) {
                respond(socket, 7);
                assertThat(first.get().term()).isEqualTo(7);
                Future<RaftResponse> second = heartbeat();
                respond(socket, 8);
                assertThat(second.get().term()).isEqualTo(8);
            }

            client.close();
            assertThatThrownBy(stalled::get).hasMessageEndingWith("closed");
        }
    }

    private Future<RaftResponse> heartbeat() {
        return threads.submit(() -> client.appendEntries(server, HEARTBEAT, Duration.ofMinutes(1)));
    }

    private Socket accept() throws IOException {
        Socket socket = listener.accept();
        socket.setSoTimeout(60_000);
        assertThat(socket.getInputStream().read()).isEqualTo(PortProtocol.RAFT.code());
        return socket;
    }

    private static void respond(Socket socket, long term) throws IOException {
        socket.getInputStream().skipNBytes(RaftCodec.encode(SELF, HEARTBEAT).length);
        socket.getOutputStream().write(0xa0);
        socket.getOutputStream().write(RaftCodecFuzzTest.body(term));
    }
}
