package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.reply.Reply;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.grpc.http2.GrpcLimits;
import dev.praetor.grpc.http2.GrpcPort;
import dev.praetor.grpc.registry.ServerMethods;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.rpc.port.ServerPort;
import dev.praetor.rpc.select.Destination;
import dev.praetor.rpc.select.Rejection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Streams that a server ends with its rate limit's error. */
final class RejectedStreamsTest implements Destination, ServerStreams.OriginListener {
    private static final Status LIMITED =
            new Status(Code.RESOURCE_EXHAUSTED, "rate limit exceeded, try again later or against a different server");
    private static final byte[] MESSAGE = MessageWriter.frame(new byte[0]);

    private final Loops loops = Loops.create(1);
    private final Queue<Responder> subscriptions = new ConcurrentLinkedQueue<>();
    private final Queue<Responder> closed = new ConcurrentLinkedQueue<>();
    private final Queue<String> events = new ConcurrentLinkedQueue<>();
    private final ServerStreams streams = new ServerStreams(new Dialer(loops, TransportSecurity.PLAIN), this);
    private final ServerPort port;
    private final InetSocketAddress address;

    RejectedStreamsTest() throws IOException {
        GrpcPort grpc = new GrpcPort(
                new Methods.Builder()
                        .add(ServerMethods.SUBSCRIBE, (_, responder) -> {
                            responder.onClosed(() -> closed.add(responder));
                            subscriptions.add(responder);
                        })
                        .build(),
                GrpcLimits.DEFAULT);
        PortServices services = new PortServices((_, _, _) -> Reply.of(new byte[0])).takeover(PortProtocol.GRPC, grpc);
        port = new ServerPort(loops, services, () -> PortLimits.DEFAULT, TransportSecurity.PLAIN, RpcObserver.NONE);
        address = port.bind(new InetSocketAddress("127.0.0.1", 0));
    }

    @AfterEach
    void close() {
        streams.close();
        port.close();
        loops.close();
    }

    @Test
    void aRejectedStreamMovesAndCanStillBeCanceled() {
        ClientConnection.CallHandle call = streams.subscribe(MESSAGE, this);
        next().end(LIMITED);
        Responder moved = next();
        moved.send(MESSAGE);
        expect("s", "ss", "message");
        call.cancel();
        await().until(() -> closed.contains(moved));
    }

    @Test
    void aStreamMovesAtMostTwice() {
        streams.subscribe(MESSAGE, this);
        for (int attempt = 0; attempt < 3; attempt++) {
            next().end(LIMITED);
        }
        expect("s", "ss", "sss", LIMITED.message());
    }

    @Test
    void aStreamThatHasDeliveredAMessageEnds() {
        streams.subscribe(MESSAGE, this);
        Responder accepted = next();
        accepted.send(MESSAGE);
        expect("s", "message");
        accepted.end(LIMITED);
        expect("s", "message", LIMITED.message());
    }

    private Responder next() {
        await().until(() -> !subscriptions.isEmpty());
        return subscriptions.remove();
    }

    private void expect(String... expected) {
        await().untilAsserted(() -> assertThat(events).containsExactly(expected));
    }

    @Override
    public ServerAddress server() {
        return new ServerAddress("dc1", "s", address, false);
    }

    @Override
    public Reply<Optional<ServerAddress>> substitute(ServerAddress rejecting, Rejection rejection) {
        return Reply.of(Optional.of(new ServerAddress("dc1", rejecting.nodeName() + "s", address, false)));
    }

    @Override
    public void opened(ServerStreams.Origin origin) {
        events.add(origin.server().nodeName());
    }

    @Override
    public void message(byte[] message) {
        events.add("message");
    }

    @Override
    public void ended(Status status) {
        events.add(status.message());
    }
}
