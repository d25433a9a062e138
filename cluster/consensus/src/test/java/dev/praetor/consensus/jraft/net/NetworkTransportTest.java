package dev.praetor.consensus.jraft.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Seed;
import dev.praetor.consensus.jraft.rpc.ClusterIdentity;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.PromiseNotifier;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests connections between members, without Raft (ARCHITECTURE.md section 5). */
@Tag("slow")
class NetworkTransportTest {

    private static final String CLUSTER = "6b0c6f0e";
    private static final Duration LONG = Duration.ofSeconds(20);

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final List<NetworkTransport> transports = new ArrayList<>();
    private final Map<String, ClusterIdentity> identities = new HashMap<>();

    @AfterEach
    void close() {
        transports.forEach(NetworkTransport::close);
        network.close();
    }

    private NetworkTransport member(String id, String datacenter, String cluster, RaftTransport.Handler handler)
            throws InterruptedException {
        NetworkTransport transport = new NetworkTransport(datacenter, network::address, network.dialer(id));
        transports.add(transport);
        ClusterIdentity identity = new ClusterIdentity(cluster, _ -> {});
        identities.put(id, identity);
        transport.serve(id, identity, handler);
        network.listen(id, transport::accept);
        return transport;
    }

    private NetworkTransport member(String id, RaftTransport.Handler handler) throws InterruptedException {
        return member(id, "dc1", CLUSTER, handler);
    }

    private static void echo(String from, RaftMessage kind, byte[] request, Consumer<byte[]> response) {
        response.accept((from + " " + kind + " " + text(request)).getBytes(StandardCharsets.UTF_8));
    }

    private static void ignore(String from, RaftMessage kind, byte[] request, Consumer<byte[]> response) {}

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** The response to a request, or the error. */
    private static final class Outcome implements RaftTransport.ResponseCallback {

        private final CompletableFuture<String> result = new CompletableFuture<>();

        @Override
        public void received(byte[] response) {
            result.complete(text(response));
        }

        @Override
        public void failed(String reason, boolean timedOut) {
            result.complete((timedOut ? "late: " : "failed: ") + reason);
        }

        String get() {
            return result.orTimeout(60, TimeUnit.SECONDS).join();
        }
    }

    private static Outcome call(NetworkTransport transport, String from, String to, RaftMessage kind, String request) {
        Outcome outcome = new Outcome();
        transport.send(from, to, kind, request.getBytes(StandardCharsets.UTF_8), LONG, outcome);
        return outcome;
    }

    @Test
    void carriesRequestsBothWaysOnEitherLane() throws InterruptedException {
        NetworkTransport a = member("a", NetworkTransportTest::echo);
        NetworkTransport b = member("b", NetworkTransportTest::echo);
        assertThat(call(a, "a", "b", RaftMessage.VOTE, "1").get()).isEqualTo("a VOTE 1");
        assertThat(call(a, "a", "b", RaftMessage.APPEND, "2").get()).isEqualTo("a APPEND 2");
        assertThat(call(b, "b", "a", RaftMessage.HEARTBEAT, "3").get()).isEqualTo("b HEARTBEAT 3");
        assertThat(a.connected("a", "b")).isTrue();
    }

    @Test
    void deliversRequestsInOrderWithinALane() throws InterruptedException {
        Queue<String> seen = new ConcurrentLinkedQueue<>();
        member("b", (from, kind, request, response) -> {
            seen.add(text(request));
            response.accept(request);
        });
        NetworkTransport a = member("a", NetworkTransportTest::ignore);
        List<Outcome> outcomes = new ArrayList<>();
        List<String> sent = new ArrayList<>();
        for (int number = 0; number < 1_000; number++) {
            sent.add("n" + number);
            outcomes.add(call(a, "a", "b", RaftMessage.APPEND, "n" + number));
        }
        assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome.get()).startsWith("n"));
        assertThat(seen).containsExactlyElementsOf(sent);
    }

    @Test
    void controlMessagesDoNotWaitForData() throws InterruptedException {
        Queue<Consumer<byte[]>> held = new ConcurrentLinkedQueue<>();
        member("b", (from, kind, request, response) -> {
            if (kind == RaftMessage.APPEND) {
                held.add(response);
                return;
            }
            response.accept(request);
        });
        NetworkTransport a = member("a", NetworkTransportTest::ignore);
        String big = "x".repeat(4 << 20);
        List<Outcome> data = new ArrayList<>();
        for (int number = 0; number < 10; number++) {
            data.add(call(a, "a", "b", RaftMessage.APPEND, big));
        }
        assertThat(call(a, "a", "b", RaftMessage.HEARTBEAT, "there").get()).isEqualTo("there");
        await().atMost(LONG).until(() -> held.size() == 10);
        held.forEach(response -> response.accept(new byte[] {'o', 'k'}));
        assertThat(data).allSatisfy(outcome -> assertThat(outcome.get()).isEqualTo("ok"));
    }

    @Test
    void rejectsAMemberOfAnotherCluster() throws InterruptedException {
        member("b", "dc1", "other", NetworkTransportTest::echo);
        NetworkTransport a = member("a", NetworkTransportTest::echo);
        assertThat(call(a, "a", "b", RaftMessage.VOTE, "1").get())
                .startsWith("failed: b: rejected by peer: cluster " + CLUSTER + " is not other");
    }

    @Test
    void rejectsAMemberOfAnotherDatacenter() throws InterruptedException {
        member("b", "dc2", CLUSTER, NetworkTransportTest::echo);
        NetworkTransport a = member("a", NetworkTransportTest::echo);
        assertThat(call(a, "a", "b", RaftMessage.VOTE, "1").get())
                .isEqualTo("failed: b: rejected by peer: datacenter dc1 is not dc2");
    }

    @Test
    void rejectsAnAddressReusedByAnotherServer() throws InterruptedException {
        NetworkTransport c = member("c", NetworkTransportTest::echo);
        NetworkTransport a = member("a", NetworkTransportTest::echo);
        network.listen("b", c::accept);
        assertThat(call(a, "a", "b", RaftMessage.VOTE, "1").get())
                .isEqualTo("failed: b: rejected by peer: this server's ID is c, not b");
    }

    @Test
    void adoptsTheClusterIdOfTheFirstPeer() throws InterruptedException {
        member("b", "dc1", "", NetworkTransportTest::echo);
        NetworkTransport a = member("a", NetworkTransportTest::echo);
        assertThat(call(a, "a", "b", RaftMessage.VOTE, "1").get()).isEqualTo("a VOTE 1");
        assertThat(identities.get("b").name()).isEqualTo(CLUSTER);
        NetworkTransport c = member("c", "dc1", "other", NetworkTransportTest::echo);
        assertThat(call(c, "c", "b", RaftMessage.VOTE, "1").get()).contains("cluster other is not " + CLUSTER);
    }

    @Test
    void findsAMemberAtItsNewAddress() throws InterruptedException {
        NetworkTransport a = member("a", NetworkTransportTest::echo);
        NetworkTransport old = member("b", NetworkTransportTest::echo);
        assertThat(call(a, "a", "b", RaftMessage.VOTE, "1").get()).isEqualTo("a VOTE 1");
        String before = network.address("b");
        old.close();
        member("b", NetworkTransportTest::echo);
        assertThat(network.address("b")).isNotEqualTo(before);
        await().atMost(LONG)
                .until(() -> call(a, "a", "b", RaftMessage.VOTE, "2").get().equals("a VOTE 2"));
    }

    @Test
    void failsFastWhenTheConnectionIsRefused() throws InterruptedException {
        NetworkTransport a = member("a", NetworkTransportTest::echo);
        member("b", NetworkTransportTest::echo);
        network.close("b");
        assertThat(call(a, "a", "b", RaftMessage.VOTE, "1").get())
                .startsWith("failed: b: cannot connect to 127.0.0.1:");
        assertThat(call(a, "a", "unknown", RaftMessage.VOTE, "1").get()).isEqualTo("failed: unknown: address unknown");
        await().atMost(LONG).until(() -> a.connected("a", "b"));
    }

    @Test
    void replacesASilentConnection() throws InterruptedException {
        NetworkTransport a = member("a", NetworkTransportTest::echo);
        member("b", NetworkTransportTest::echo);
        assertThat(call(a, "a", "b", RaftMessage.HEARTBEAT, "1").get()).isEqualTo("a HEARTBEAT 1");
        network.isolate("b");
        Outcome lost = new Outcome();
        a.send("a", "b", RaftMessage.HEARTBEAT, new byte[0], Duration.ofMillis(1200), lost);
        assertThat(lost.get()).isEqualTo("late: b: request timed out");
        network.heal();
        await().atMost(LONG)
                .until(() -> call(a, "a", "b", RaftMessage.HEARTBEAT, "2").get().equals("a HEARTBEAT 2"));
    }

    @Test
    void failsInFlightRequestsWhenTheConnectionBreaks() throws InterruptedException {
        NetworkTransport a = member("a", NetworkTransportTest::echo);
        Queue<String> seen = new ConcurrentLinkedQueue<>();
        NetworkTransport b = member("b", (from, kind, request, response) -> seen.add(from));
        Outcome outcome = call(a, "a", "b", RaftMessage.APPEND, "1");
        await().atMost(LONG).until(() -> !seen.isEmpty());
        b.close();
        assertThat(outcome.get()).isEqualTo("failed: b: the connection was closed");
    }

    private record RawClient(Socket socket, OutputStream out, DataInputStream in) implements AutoCloseable {

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private RawClient connect(String to) throws IOException {
        String address = network.address(to);
        Socket socket = new Socket("127.0.0.1", Integer.parseInt(address.substring(address.indexOf(':') + 1)));
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(1);
        return new RawClient(socket, socket.getOutputStream(), new DataInputStream(socket.getInputStream()));
    }

    private static byte[] handshakeRequest(int version) {
        ByteBuf out = Unpooled.buffer();
        out.writeInt(0);
        new HandshakeRequest(version, Lane.DATA, new ClusterIdentity.Claim(CLUSTER, List.of()), "dc1", "stranger", "b")
                .write(out);
        out.setInt(0, out.writerIndex() - Frames.LENGTH);
        byte[] bytes = new byte[out.readableBytes()];
        out.readBytes(bytes);
        return bytes;
    }

    private static HandshakeResponse readHandshakeResponse(DataInputStream in) throws IOException {
        return HandshakeResponse.read(Unpooled.wrappedBuffer(in.readNBytes(in.readInt())));
    }

    @Test
    void rejectsAnotherProtocolVersionAndNamesBoth() throws IOException, InterruptedException {
        member("b", NetworkTransportTest::echo);
        try (RawClient client = connect("b")) {
            client.out().write(handshakeRequest(9));
            assertThat(readHandshakeResponse(client.in()).rejection())
                    .isEqualTo("version 9 of the Raft transport protocol is not the supported version 1");
            assertThat(client.in().read()).isEqualTo(-1);
        }
    }

    @Test
    void closesAConnectionWithAnotherProtocol() throws IOException, InterruptedException {
        member("b", NetworkTransportTest::echo);
        try (RawClient client = connect("b")) {
            // The start of a message in Consul's Raft protocol.
            client.out().write(new byte[] {0, (byte) 0x8a, (byte) 0xa9, 'R', 'P', 'C', 'H', 'e', 'a', 'd', 'e', 'r'});
            assertThat(client.in().read()).isEqualTo(-1);
        }
        try (RawClient client = connect("b")) {
            client.out().write(handshakeRequest(1));
            assertThat(readHandshakeResponse(client.in()).rejection()).isEmpty();
            client.out().write(new byte[] {0x7f, 0, 0, 0, 1});
            assertThat(client.in().read()).isEqualTo(-1);
        }
    }

    @Test
    void survivesRandomInput() throws IOException, InterruptedException {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        List<String> errors = new CopyOnWriteArrayList<>();
        member("b", (from, kind, request, response) -> {
            if (request.length > Lane.DATA.maximumFrame()) {
                errors.add("seed " + seed + ": " + request.length);
            }
            response.accept(request);
        });
        for (int round = 0; round < 300; round++) {
            try (RawClient client = connect("b")) {
                byte[] handshake = handshakeRequest(1);
                if (random.nextBoolean()) {
                    handshake[random.nextInt(handshake.length)] ^= (byte) (1 << random.nextInt(8));
                }
                client.out().write(handshake);
                byte[] noise = new byte[random.nextInt(200)];
                random.nextBytes(noise);
                if (noise.length > 6 && random.nextBoolean()) {
                    noise[0] = 0;
                    noise[1] = 0;
                    noise[2] = 0;
                    noise[4] = 1;
                    noise[5] = (byte) random.nextInt(10);
                }
                client.out().write(noise);
            } catch (IOException closed) {
                assertThat(closed).as("seed %d", seed).hasMessageMatching("(?i).*(reset|broken pipe|closed).*");
            }
        }
        assertThat(errors).isEmpty();
        NetworkTransport a = member("a", NetworkTransportTest::echo);
        assertThat(call(a, "a", "b", RaftMessage.VOTE, "1").get()).isEqualTo("1");
    }

    @Test
    void probeReportsAnExitOnlyWhenTheConnectionIsRefused() throws InterruptedException {
        NetworkTransport a = member("a", NetworkTransportTest::echo);
        member("b", NetworkTransportTest::echo);
        assertThat(gone(a, "b")).isFalse();
        assertThat(gone(a, "unknown")).isFalse();
        network.close("b");
        assertThat(gone(a, "b")).isTrue();
    }

    private static boolean gone(NetworkTransport transport, String id) {
        CompletableFuture<Boolean> gone = new CompletableFuture<>();
        transport.probe(id, gone::complete);
        return gone.orTimeout(60, TimeUnit.SECONDS).join();
    }

    @Test
    void reportsClosedConnections() throws InterruptedException {
        Queue<String> closed = new ConcurrentLinkedQueue<>();
        member("b", new RaftTransport.Handler() {
            @Override
            public void handle(String from, RaftMessage kind, byte[] request, Consumer<byte[]> response) {
                response.accept(request);
            }

            @Override
            public void closed(String from) {
                closed.add(from);
            }
        });
        NetworkTransport a = member("a", NetworkTransportTest::ignore);
        assertThat(call(a, "a", "b", RaftMessage.APPEND, "1").get()).isEqualTo("1");
        assertThat(call(a, "a", "b", RaftMessage.HEARTBEAT, "2").get()).isEqualTo("2");
        a.close();
        await().atMost(LONG).until(() -> closed.size() == 2);
        assertThat(closed).containsOnly("a");
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // the response shows that the task ran
    void waitsForASlowHandshake() throws InterruptedException {
        member("b", NetworkTransportTest::echo);
        NetworkTransport a = new NetworkTransport("dc1", network::address, (to, address, loop) -> {
            Promise<Channel> slow = loop.newPromise();
            loop.schedule(
                    () -> PromiseNotifier.cascade(network.dialer("a").dial(to, address, loop), slow),
                    2_500,
                    TimeUnit.MILLISECONDS);
            return slow;
        });
        transports.add(a);
        a.serve("a", new ClusterIdentity(CLUSTER, _ -> {}), NetworkTransportTest::ignore);
        assertThat(call(a, "a", "b", RaftMessage.APPEND, "1").get()).isEqualTo("a APPEND 1");
    }
}
