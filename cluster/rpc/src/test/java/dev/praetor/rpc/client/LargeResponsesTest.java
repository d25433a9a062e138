package dev.praetor.rpc.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.Reply;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.rpc.port.ServerPort;
import dev.praetor.rpc.support.Calls;
import dev.praetor.rpc.support.FakeCalls;
import dev.praetor.rpc.yamux.Stream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads responses that do not fit into the pool together. */
class LargeResponsesTest {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final byte[] SMALL = {(byte) 0x80};
    private static final byte[] LARGE = string(1_200_000);

    private final HeapPool memory = HeapPool.of(HeapShare.RPC_REPLIES, 8 << 20);
    private final FakeCalls calls = new FakeCalls().on("Test.Large", (_, _, _) -> Reply.of(LARGE));
    private final Loops loops = Loops.create(2);
    private final Loops serverLoops = Loops.create(1);
    private final ConnectionPool pool =
            new ConnectionPool(new Dialer(loops, TransportSecurity.PLAIN), PoolSettings.CLIENT, memory);
    private final List<ServerPort> ports = new ArrayList<>();
    private final CompletableFuture<Boolean> processed = new CompletableFuture<>();
    private final CompletableFuture<Boolean> thawed = new CompletableFuture<>();
    private ServerAddress server;

    @BeforeEach
    void start() throws IOException {
        server = serve(serverLoops);
    }

    @AfterEach
    void releasesAllMemory() {
        processed.complete(true);
        thawed.complete(true);
        try (loops;
                serverLoops;
                pool) {
            ports.forEach(ServerPort::close);
            await().until(() -> memory.reserved() == 0);
        }
    }

    @Test
    void downloadsEachResponseOnceOverSeveralConnections() throws Exception {
        List<CompletableFuture<byte[]>> responses = new ArrayList<>();
        for (int index = 0; index < 12; index++) {
            responses.add(Calls.future(loops.of(index)
                    .submit(() -> pool.call(server, "Test.Wait", SMALL, LONG))
                    .get()));
        }
        await().until(() -> calls.waiting.size() == 12);
        serverLoops.of(0).execute(() -> calls.waiting.forEach(call -> call.succeed(LARGE)));

        for (CompletableFuture<byte[]> response : responses) {
            assertThat(Calls.get(response)).isEqualTo(LARGE);
        }
        assertThat(calls.seen).hasSize(12);
    }

    @Test
    void onlyLargeResponsesWaitUntilTheOldestIsProcessed() throws Exception {
        holdOldest();
        CompletableFuture<byte[]> waiting = Calls.future(waitingRead());

        // These reuse one stream, whose window is then partly used.
        byte[] medium = string(120_000);
        for (int index = 0; index < 10; index++) {
            assertThat(Calls.get(pool.call(server, "Test.Echo", medium, LONG))).isEqualTo(medium);
        }
        assertThat(waiting).isNotDone();

        processed.complete(true);
        assertThat(Calls.get(waiting)).isEqualTo(LARGE);
    }

    @Test
    void responseDoesNotInheritTheWiderWindowOfOneThatWaited() throws Exception {
        holdOldest();
        Reply<byte[]> second = waitingRead();
        CompletableFuture<Boolean> arrived = new CompletableFuture<>();
        second.whenDone(_ -> {
            arrived.complete(true);
            thawed.join();
        });
        processed.complete(true);
        Calls.get(arrived);

        waitingRead();

        assertThat(memory.reserved() - LARGE.length).isLessThan(Stream.WINDOW * 5L / 4);
    }

    @Test
    void frozenServerDelaysNoOtherAndItsCanceledCallsReleaseTheirMemory() throws Exception {
        holdOldest();
        List<Reply<byte[]>> stuck = new ArrayList<>();
        for (int index = 0; index < 8; index++) {
            stuck.add(waitingRead());
        }
        CompletableFuture<Boolean> frozen = new CompletableFuture<>();
        serverLoops.of(0).execute(() -> {
            frozen.complete(true);
            thawed.join();
        });
        Calls.get(frozen);
        processed.complete(true);

        assertThat(Calls.get(read(serve(loops)))).isEqualTo(LARGE);

        assertThat(memory.reserved()).isGreaterThanOrEqualTo(8L * Stream.WINDOW / 2);
        stuck.forEach(Reply::cancel);
        await().until(() -> memory.reserved() == 0);
    }

    @Test
    void waitEndsAtTheDeadlineWithoutBlamingTheServer() throws Exception {
        holdOldest();

        // On a busy machine, a deadline may pass before the response begins.
        await().untilAsserted(() -> assertThat(
                        Calls.failure(pool.call(server, "Test.Large", SMALL, Duration.ofMillis(300))))
                .isInstanceOf(MemoryLimitException.class)
                .hasMessageStartingWith("Timed out behind other large responses: RPC responses have a memory limit of"
                        + " 8388608 bytes"));
    }

    @Test
    void rejectsAResponseThatHasNoRoomToWait() throws Exception {
        holdOldest();
        CompletableFuture<byte[]> waiting = Calls.future(waitingRead());
        memory.add(5 << 20);

        assertThat(Calls.failure(read(server)))
                .hasMessageStartingWith("Too many large responses at once")
                .isInstanceOfSatisfying(
                        MemoryLimitException.class,
                        full -> assertThat(full.isTemporary()).isTrue());

        memory.release(5 << 20);
        processed.complete(true);
        assertThat(Calls.get(waiting)).isEqualTo(LARGE);
    }

    @Test
    void responseThatCanNeverFitNamesTheLimit() throws Exception {
        calls.on("Test.Huge", (_, _, _) -> Reply.of(string(4 << 20)));

        assertThat(Calls.failure(pool.call(server, "Test.Huge", SMALL, LONG)))
                .hasMessage("RPC response too large: message exceeds the limit of 4194304 bytes. Request less data; "
                        + HeapShare.REMEDY)
                .isInstanceOfSatisfying(
                        MemoryLimitException.class,
                        full -> assertThat(full.isTemporary()).isFalse());
        assertThat(Calls.get(read(server))).isEqualTo(LARGE);
    }

    /** Receives a response whose callback blocks until {@link #processed} completes. */
    private void holdOldest() throws Exception {
        CompletableFuture<Boolean> arrived = new CompletableFuture<>();
        pool.call(server, "Test.Wait", SMALL, LONG).whenDone(_ -> {
            arrived.complete(true);
            processed.join();
        });
        await().until(() -> !calls.waiting.isEmpty());
        calls.waiting.getFirst().succeed(LARGE);
        Calls.get(arrived);
    }

    /** Starts a large read, and returns once its first window has arrived. */
    private Reply<byte[]> waitingRead() throws Exception {
        Reply<byte[]> response = read(server);
        // The server's streams take turns.
        for (int sent = 0; sent < 2 * Stream.WINDOW; sent += 100_000) {
            Calls.get(pool.call(server, "Test.Echo", string(100_000), LONG));
        }
        return response;
    }

    private Reply<byte[]> read(ServerAddress from) {
        return pool.call(from, "Test.Large", SMALL, LONG);
    }

    private ServerAddress serve(Loops on) throws IOException {
        ServerPort port = new ServerPort(
                on, new PortServices(calls), () -> PortLimits.DEFAULT, TransportSecurity.PLAIN, new RpcObserver() {});
        ports.add(port);
        return new ServerAddress("dc1", "n" + ports.size(), port.bind(new InetSocketAddress("127.0.0.1", 0)), false);
    }

    private static byte[] string(int length) {
        byte[] bytes = new byte[length + 5];
        new Random(length).nextBytes(bytes);
        return ByteBuffer.wrap(bytes).put((byte) 0xdb).putInt(length).array();
    }
}
