package dev.praetor.agent.stream;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.grpc.proto.MessageWriter;
import dev.praetor.grpc.registry.ServerMethods;
import dev.praetor.grpc.subscribe.Subscribe;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.server.route.ServerClient;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Relays subscriptions from Consul client agents to other datacenters. Its connections close with the server's.
 * Thread-safe.
 */
public final class RelayedStreams implements Method {

    /** The maximum bytes buffered for a slow client before its stream is reset. */
    private static final int MAX_WAITING = 8 << 20;

    private final Method here;
    private final String datacenter;
    private final Function<String, ServerClient.Destination> servers;
    private final Dialer dialer;
    private final ConcurrentMap<String, ServerStreams> streams = new ConcurrentHashMap<>();

    /**
     * Creates a relay that dials on first use.
     *
     * @param here handles subscriptions for the local datacenter
     * @param servers selects a server in a datacenter
     */
    public RelayedStreams(
            Method here, String datacenter, Function<String, ServerClient.Destination> servers, Dialer dialer) {
        this.here = here;
        this.datacenter = datacenter;
        this.servers = servers;
        this.dialer = dialer;
    }

    @Override
    public void call(Request request, Responder responder) {
        String expected = Subscribe.datacenterOf(request.message());
        if (expected.isEmpty() || expected.equals(datacenter)) {
            here.call(request, responder);
            return;
        }
        ServerClient.Destination destination = servers.apply(expected);
        try {
            // Fails for an unknown datacenter, whose name must not be stored.
            destination.server();
        } catch (RpcException unreachable) {
            responder.end(new Status(Code.FAILED_PRECONDITION, String.valueOf(unreachable.getMessage())));
            return;
        }
        Relay relay = new Relay(responder);
        ClientConnection.Open present = streams.computeIfAbsent(expected, _ -> new ServerStreams(dialer, destination))
                .call(ServerMethods.SUBSCRIBE, MessageWriter.frame(request.message()), relay);
        responder.onDrained(relay::drained);
        responder.onClosed(present::cancel);
    }

    /** Returns the datacenters that streams have been relayed to. */
    Set<String> datacenters() {
        return Set.copyOf(streams.keySet());
    }

    /** Forwards events from the other datacenter, on that connection's event loop. */
    private static final class Relay implements ResponseListener {

        private final Responder responder;
        private final AtomicInteger waiting = new AtomicInteger();

        Relay(Responder responder) {
            this.responder = responder;
        }

        void drained() {
            waiting.set(0);
        }

        @Override
        public void message(byte[] message) {
            if (waiting.addAndGet(message.length) > MAX_WAITING) {
                responder.reset();
                return;
            }
            responder.send(MessageWriter.frame(message));
        }

        @Override
        public void ended(Status status) {
            responder.end(status);
        }
    }
}
