package dev.praetor.migration.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.reply.Reply;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.rpc.port.ServerPort;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sends Raft requests to a server port whose own Raft transport echoes its input. */
final class LogReceiverTest {
    private static final RaftServer LEADER = new RaftServer("leader", "127.0.0.1:1");
    private static final Set<String> VOTERS = Set.of(LEADER.id());
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Loops loops = Loops.create(1);
    private final LogReceiver receiver = new LogReceiver();
    private final ConsulLog log = new ConsulLog("standby");
    private final ConsulRaftClient client = new ConsulRaftClient(new Dialer(loops, TransportSecurity.PLAIN), LEADER);
    private final ServerPort port;
    private final ServerAddress standby;

    private static final class Echo extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            var _ = context.writeAndFlush(message);
        }
    }

    LogReceiverTest() throws IOException {
        PortServices services = new PortServices((_, body, _) -> Reply.of(body))
                .takeover(
                        PortProtocol.RAFT,
                        receiver.raftPort((channel, _) -> channel.pipeline().addLast(new Echo())));
        port = new ServerPort(loops, services, () -> PortLimits.DEFAULT, TransportSecurity.PLAIN, RpcObserver.NONE);
        standby = new ServerAddress("dc1", "p1", port.bind(new InetSocketAddress("127.0.0.1", 0)), false);
    }

    @AfterEach
    void stop() {
        receiver.stop();
        client.close();
        port.close();
        loops.close();
    }

    private static AppendEntries entryAfter(long index) {
        return AppendEntries.configuration(7, index, 7, List.of(LEADER));
    }

    @Test
    void respondsToPipelinedRequestsInOrder() throws IOException {
        receiver.follow(log, VOTERS, (_, _) -> {});
        ByteArrayOutputStream requests = new ByteArrayOutputStream();
        ByteArrayOutputStream responses = new ByteArrayOutputStream();
        for (int index = 100; index < 110; index++) {
            requests.write(RaftCodec.encode(LEADER, entryAfter(index)));
            responses.write(LeaderCodec.response(new RaftResponse(7, true, index + 1)));
        }

        assertThat(exchange(requests.toByteArray(), responses.size())).isEqualTo(responses.toByteArray());
    }

    @Test
    void discardsASnapshotAndContinuesAfterIt() throws IOException {
        receiver.follow(log, VOTERS, (_, _) -> {});
        byte[] state = new byte[1 << 20];
        InstallSnapshot snapshot = new InstallSnapshot(7, 500, 7, List.of(LEADER), 1, state.length);

        client.installSnapshot(standby, snapshot, new ByteArrayInputStream(state), TIMEOUT)
                .requireSuccess();

        assertThat(client.appendEntries(standby, entryAfter(500), TIMEOUT)).isEqualTo(new RaftResponse(7, true, 501));
        assertThat(log.baseIndex()).isEqualTo(500);
    }

    @Test
    void storesButDoesNotAcknowledgeTheEntriesOfAnUnconfirmedLeader() throws IOException {
        receiver.follow(log, VOTERS, (_, _) -> {
            throw new IOException("no majority");
        });
        byte[] request = RaftCodec.encode(LEADER, entryAfter(100));

        assertThatThrownBy(() -> exchange(request, 1))
                .isInstanceOf(SocketException.class)
                .hasMessageContaining("reset");
        assertThat(log.commit(101, 7)).isTrue();
        assertThatThrownBy(() -> client.appendEntries(standby, AppendEntries.heartbeat(7), TIMEOUT))
                .hasMessageEndingWith("Praetor standby: no majority");
    }

    @Test
    void rejectsEntriesThatDoNotFollowItsLog() throws IOException {
        receiver.follow(log, VOTERS, (_, _) -> {});
        client.appendEntries(standby, entryAfter(100), TIMEOUT).requireSuccess();

        assertThat(client.appendEntries(standby, entryAfter(200), TIMEOUT).success())
                .isFalse();
    }

    @Test
    void resetsTheConnectionInsteadOfFailingAPipelinedRequest() throws IOException {
        receiver.follow(log, VOTERS, (_, _) -> {
            throw new IOException("no majority");
        });
        ByteArrayOutputStream requests = new ByteArrayOutputStream();
        requests.write(RaftCodec.encode(LEADER, entryAfter(100)));
        requests.write(RaftCodec.encode(LEADER, entryAfter(101)));

        assertThatThrownBy(() -> exchange(requests.toByteArray(), 1))
                .isInstanceOf(SocketException.class)
                .hasMessageContaining("reset");
        assertThat(log.commit(102, 7)).isTrue();
    }

    @Test
    void ignoresTheEntriesAndTermOfAnotherCluster() throws IOException {
        receiver.follow(log, VOTERS, (_, _) -> {});
        RaftServer stranger = new RaftServer("stranger", "127.0.0.1:2");
        byte[] request = RaftCodec.encode(stranger, AppendEntries.configuration(9, 900, 9, List.of(stranger)));
        byte[] refusal = LeaderCodec.error("the sender is not one of this datacenter's voters");

        assertThat(exchange(request, refusal.length)).isEqualTo(refusal);

        assertThat(client.appendEntries(standby, entryAfter(100), TIMEOUT)).isEqualTo(new RaftResponse(7, true, 101));
        assertThat(log.baseIndex()).isEqualTo(100);
    }

    @Test
    void leavesPraetorsOwnConnectionsAlone() throws IOException {
        receiver.follow(log, VOTERS, (_, _) -> {});
        byte[] handshake = {0, 0, 0, 1, 42};

        assertThat(exchange(handshake, handshake.length)).isEqualTo(handshake);
    }

    @Test
    void acceptsNothingOnceTheLogIsClosed() throws IOException {
        receiver.follow(log, VOTERS, (_, _) -> {});
        client.appendEntries(standby, AppendEntries.heartbeat(7), TIMEOUT).requireSuccess();

        log.close("done");

        assertThatThrownBy(() -> client.appendEntries(standby, AppendEntries.heartbeat(7), TIMEOUT))
                .isInstanceOf(IOException.class);
        byte[] heartbeat = RaftCodec.encode(LEADER, AppendEntries.heartbeat(7));
        assertThat(exchange(heartbeat, heartbeat.length)).isEqualTo(heartbeat);
    }

    private byte[] exchange(byte[] request, int responseBytes) throws IOException {
        try (Socket socket =
                new Socket(standby.address().getAddress(), standby.address().getPort())) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write(PortProtocol.RAFT.code());
            socket.getOutputStream().write(request);
            return socket.getInputStream().readNBytes(responseBytes);
        }
    }
}
