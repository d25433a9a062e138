package dev.praetor.agent.stream;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.Replies;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.ServerMethods;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.grpc.proto.MessageWriter;
import dev.praetor.grpc.subscribe.Subscribe;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.ServerClient;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Lets client agents of a Consul follow services of other datacenters over a server of their own: it follows them there and passes on what it hears. Its connections
 * end with those of the server. Any thread.
 */
public final class RelayedStreams implements Method {

    /** What may be on its way to a client that takes nothing, in bytes; its stream is broken off then. */
    private static final int MOST_WAITING = 8 << 20;

    private final Method here;
    private final String datacenter;
    private final Function<String, ServerClient.Destination> servers;
    private final Dialer dialer;
    private final ConcurrentMap<String, ServerStreams> streams = new ConcurrentHashMap<>();

    /**
     * Makes it; nothing is dialled before the first client comes.
     *
     * @param here answers what is about this datacenter
     * @param servers finds the server to ask in a datacenter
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
        String wanted = Subscribe.datacenterOf(request.message());
        if (wanted.isEmpty() || wanted.equals(datacenter)) {
            here.call(request, responder);
            return;
        }
        ServerClient.Destination destination = servers.apply(wanted);
        try {
            // Fails for an unknown datacenter, whose name must not be stored.
            destination.server();
        } catch (RpcException unreachable) {
            responder.end(new Status(Code.FAILED_PRECONDITION, String.valueOf(unreachable.getMessage())));
            return;
        }
        Relay relay = new Relay(responder);
        ClientConnection.Open there = streams.computeIfAbsent(wanted, _ -> new ServerStreams(dialer, destination))
                .call(ServerMethods.SUBSCRIBE, MessageWriter.frame(request.message()), relay);
        responder.onDrained(relay::drained);
        responder.onClosed(there::cancel);
    }

    /** Returns the datacenters that streams have been relayed to. */
    Set<String> datacenters() {
        return Set.copyOf(streams.keySet());
    }

    /** Passes on what comes from the other datacenter, on the event loop of that connection. */
    private static final class Relay implements Replies {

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
            if (waiting.addAndGet(message.length) > MOST_WAITING) {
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
