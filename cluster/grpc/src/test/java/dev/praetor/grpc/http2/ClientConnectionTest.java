package dev.praetor.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.support.GrpcServer;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.DialListener;
import dev.praetor.rpc.client.Dialer;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests our gRPC client. The agent streaming tests cover it against real servers. */
final class ClientConnectionTest {

    private final Loops loops = Loops.create(1);
    private final AtomicInteger held = new AtomicInteger();
    private GrpcServer server;
    private ClientConnection connection;

    /** Collects a call's messages and then its status. */
    private static final class Recorder implements ResponseListener {

        private final BlockingQueue<Object> all = new LinkedBlockingQueue<>();

        @Override
        public void message(byte[] message) {
            all.add(message);
        }

        @Override
        public void ended(Status status) {
            all.add(status);
        }

        Object next() throws InterruptedException {
            return all.poll(30, TimeUnit.SECONDS);
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = new GrpcServer(new Methods.Builder()
                .add("test.Service/Sizes", (request, responder) -> {
                    responder.send(framed(new byte[3_000_000]));
                    responder.send(framed(request.message()));
                    responder.end(new Status(Code.NOT_FOUND, "100 % weg, ä\n"));
                })
                .add("test.Service/Hold", (_, responder) -> {
                    held.incrementAndGet();
                    responder.onClosed(held::decrementAndGet);
                })
                .build());
        CompletableFuture<ClientConnection> created = new CompletableFuture<>();
        ServerAddress address = new ServerAddress("dc1", "n", server.address(), false);
        new Dialer(loops, TransportSecurity.PLAIN).dial(address, PortProtocol.GRPC, new DialListener() {
            @Override
            public void connected(Channel channel) {
                created.complete(ClientConnection.over(channel, "n"));
            }

            @Override
            public void failed(CallFailedException cause) {
                created.completeExceptionally(cause);
            }
        });
        connection = created.orTimeout(30, TimeUnit.SECONDS).join();
    }

    @AfterEach
    void stop() {
        server.close();
        loops.close();
    }

    private static byte[] framed(byte[] message) {
        return new MessageWriter()
                .framed(message, (out, content) -> out.bytes(1, content))
                .toByteArray();
    }

    @Test
    void aBidirectionalCallCanReceiveAMegabytePerRoundTrip() {
        EmbeddedChannel channel = new EmbeddedChannel();
        ClientConnection.over(channel, "n").stream("test.Service/Hold", framed(new byte[1]), new Recorder());

        Http2Connection http2 =
                channel.pipeline().get(Http2ConnectionHandler.class).connection();
        assertThat(http2.local().flowController().windowSize(http2.stream(1))).isEqualTo(1 << 20);
        assertThat(http2.local().flowController().windowSize(http2.connectionStream()))
                .isEqualTo(1 << 20);
        channel.finishAndReleaseAll();
    }

    @Test
    void receivesLargeMessagesAndStatus() throws InterruptedException {
        Recorder recorder = new Recorder();
        connection.call("test.Service/Sizes", framed(new byte[5]), recorder);
        assertThat((byte[]) recorder.next()).hasSizeGreaterThan(3_000_000);
        assertThat((byte[]) recorder.next()).hasSize(9);
        assertThat(recorder.next()).isEqualTo(new Status(Code.NOT_FOUND, "100 % weg, ä\n"));
        Recorder unknown = new Recorder();
        connection.call("test.Service/Nope", framed(new byte[0]), unknown);
        assertThat(unknown.next())
                .isEqualTo(new Status(Code.UNIMPLEMENTED, "unknown method Nope for service test.Service"));
    }

    @Test
    void cancellationReachesServer() {
        Recorder recorder = new Recorder();
        ClientConnection.CallHandle call = connection.call("test.Service/Hold", framed(new byte[0]), recorder);
        await().untilAtomic(held, org.hamcrest.Matchers.is(1));
        call.cancel();
        await().untilAtomic(held, org.hamcrest.Matchers.is(0));
        assertThat(recorder.all).isEmpty();
    }

    @Test
    void callsEndWithTheirConnection() throws InterruptedException {
        Recorder recorder = new Recorder();
        connection.call("test.Service/Hold", framed(new byte[0]), recorder);
        await().untilAtomic(held, org.hamcrest.Matchers.is(1));
        connection.retire();
        server.close();
        assertThat(((Status) recorder.next()).code()).isEqualTo(Code.UNAVAILABLE);
        Recorder late = new Recorder();
        connection.call("test.Service/Hold", framed(new byte[0]), late);
        assertThat(((Status) late.next()).code()).isEqualTo(Code.UNAVAILABLE);
    }
}
