package dev.praetor.agent.stream;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.grpc.registry.ServerMethods;
import dev.praetor.grpc.subscribe.Subscribe;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.select.Destination;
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
    private static final int MAX_BUFFERED_BYTES = 8 << 20;

    private final Method local;
    private final String datacenter;
    private final Function<String, Destination> servers;
    private final Dialer dialer;
    private final ConcurrentMap<String, ServerStreams> streams = new ConcurrentHashMap<>();

    /**
     * Creates a relay that dials on first use.
     *
     * @param local handles subscriptions for the local datacenter
     * @param servers selects a server in a datacenter
     */
    public RelayedStreams(Method local, String datacenter, Function<String, Destination> servers, Dialer dialer) {
        this.local = local;
        this.datacenter = datacenter;
        this.servers = servers;
        this.dialer = dialer;
    }

    @Override
    public void call(Request request, Responder responder) {
        String targetDatacenter = Subscribe.datacenterOf(request.message());
        if (targetDatacenter.isEmpty() || targetDatacenter.equals(datacenter)) {
            local.call(request, responder);
            return;
        }
        Destination destination = servers.apply(targetDatacenter);
        try {
            // Fails for an unknown datacenter, whose name must not be stored.
            destination.server();
        } catch (RpcException unreachable) {
            responder.end(new Status(Code.FAILED_PRECONDITION, String.valueOf(unreachable.getMessage())));
            return;
        }
        Relay relay = new Relay(responder);
        ClientConnection.CallHandle upstream = streams.computeIfAbsent(
                        targetDatacenter, _ -> new ServerStreams(dialer, destination))
                .call(ServerMethods.SUBSCRIBE, MessageWriter.frame(request.message()), relay);
        responder.onDrained(relay::drained);
        responder.onClosed(upstream::cancel);
    }

    /** Returns the datacenters that streams have been relayed to. */
    Set<String> datacenters() {
        return Set.copyOf(streams.keySet());
    }

    /** Forwards events from the other datacenter, on that connection's event loop. */
    private static final class Relay implements ResponseListener {

        private final Responder responder;
        private final AtomicInteger bufferedBytes = new AtomicInteger();

        Relay(Responder responder) {
            this.responder = responder;
        }

        void drained() {
            bufferedBytes.set(0);
        }

        @Override
        public void message(byte[] message) {
            if (bufferedBytes.addAndGet(message.length) > MAX_BUFFERED_BYTES) {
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
