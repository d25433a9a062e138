package dev.praetor.agent.stream;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.grpc.subscribe.MaterializedInstances;
import dev.praetor.grpc.subscribe.Subscribe;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.select.Destination;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

/** A server's streams from other datacenters, for its own views and for those of client agents. Thread-safe. */
public final class RelayedStreams implements Subscriptions {

    /** The maximum bytes of changes buffered for a slow client. The port's memory limit bounds the snapshot. */
    private static final int MAX_BUFFERED_BYTES = 8 << 20;

    private static final int FRAME_PREFIX_BYTES = 5;

    private final String datacenter;
    private final Function<String, Destination> servers;
    private final Predicate<String> isLocalToken;
    private final Dialer dialer;
    private final ConcurrentMap<String, ServerStreams> streams = new ConcurrentHashMap<>();

    /**
     * Creates a relay that dials on first use.
     *
     * @param servers selects a server in a datacenter
     * @param isLocalToken whether a token must not leave this datacenter
     */
    public RelayedStreams(
            String datacenter, Function<String, Destination> servers, Predicate<String> isLocalToken, Dialer dialer) {
        this.datacenter = datacenter;
        this.servers = servers;
        this.isLocalToken = isLocalToken;
        this.dialer = dialer;
    }

    /** Returns the method for the server port, given the one that handles this datacenter's subscriptions. */
    public Method around(Method local) {
        return (request, responder) -> {
            String target = Subscribe.datacenterOf(request.message());
            if (target.isEmpty() || target.equals(datacenter)) {
                local.call(request, responder);
                return;
            }
            Relay relay = new Relay(responder);
            responder.onDrained(relay::drained);
            responder.onClosed(forward(request.message(), relay)::cancel);
        };
    }

    @Override
    public ClientConnection.CallHandle subscribe(byte[] request, ResponseListener events) {
        return forward(Arrays.copyOfRange(request, FRAME_PREFIX_BYTES, request.length), events);
    }

    private ClientConnection.CallHandle forward(byte[] message, ResponseListener events) {
        String target = Subscribe.datacenterOf(message);
        Destination destination = servers.apply(target);
        try {
            // Fails for an unknown datacenter, whose name must not be stored.
            destination.server();
        } catch (RpcException unreachable) {
            events.ended(new Status(Code.FAILED_PRECONDITION, String.valueOf(unreachable.getMessage())));
            return () -> {};
        }
        return streams.computeIfAbsent(target, _ -> new ServerStreams(dialer, destination))
                .subscribe(Subscribe.forwarded(message, isLocalToken), events);
    }

    @Override
    public void close() {
        streams.values().forEach(ServerStreams::close);
    }

    /** Returns the datacenters that streams have been relayed to. */
    Set<String> datacenters() {
        return Set.copyOf(streams.keySet());
    }

    /** Forwards events from the other datacenter, on that connection's event loop. */
    private static final class Relay implements ResponseListener {

        private final Responder responder;
        private final AtomicInteger bufferedBytes = new AtomicInteger();
        private boolean inSnapshot = true;

        Relay(Responder responder) {
            this.responder = responder;
        }

        void drained() {
            bufferedBytes.set(0);
        }

        @Override
        public void message(byte[] message) {
            if (inSnapshot) {
                inSnapshot = !MaterializedInstances.endsSnapshot(message);
            } else if (bufferedBytes.addAndGet(message.length) > MAX_BUFFERED_BYTES) {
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
