package dev.praetor.grpc.http2;

import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.client.DialListener;
import dev.praetor.rpc.client.Dialer;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * A relay's connections to one server. It opens another only when all are full, and closes idle ones. Confined to one
 * event loop, which {@link #execute} reaches from any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // There is no need to wait for a close or a timer.
final class RelayPool implements DialListener {

    /** By default, Consul accepts 100 connections from one address, and RPCs need some of them. */
    static final int MAX_CONNECTIONS = 16;

    /** The calls on one connection, unless the server announces a lower limit. */
    static final int MAX_STREAMS = 8192;

    private static final Duration IDLE_CHECK_INTERVAL = Duration.ofMinutes(2);

    private final Dialer dialer;
    private final ServerAddress server;
    private final int streamsPerConnection;
    private final Runnable unreachable;
    private final EventLoop loop;
    private final List<Http2Client> connections = new ArrayList<>();
    private final SequencedSet<RelayedCall> waiting = new LinkedHashSet<>();

    /** True until the server's settings arrive, because they hold its limit on streams. */
    private boolean connecting;

    RelayPool(Dialer dialer, ServerAddress server, int streamsPerConnection, Runnable unreachable) {
        this.dialer = dialer;
        this.server = server;
        this.streamsPerConnection = streamsPerConnection;
        this.unreachable = unreachable;
        this.loop = dialer.loops().group().next();
    }

    ServerAddress server() {
        return server;
    }

    void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException shutDown) {
            // Stopping the loop has closed the connections and their calls.
        }
    }

    void submit(RelayedCall call) {
        waiting.add(call);
        serveWaiting();
    }

    void withdraw(RelayedCall call) {
        waiting.remove(call);
    }

    private void serveWaiting() {
        for (Http2Client connection : List.copyOf(connections)) {
            while (!waiting.isEmpty() && connection.canOpen(streamsPerConnection)) {
                waiting.removeFirst().sendOn(connection);
            }
        }
        if (waiting.isEmpty() || connecting) {
            return;
        }
        if (connections.size() >= MAX_CONNECTIONS) {
            failWaiting(new Status(
                    Code.RESOURCE_EXHAUSTED,
                    "all " + MAX_CONNECTIONS + " connections to " + server.nodeName()
                            + " are full; try again later or against a different server"));
            return;
        }
        connecting = true;
        dialer.dial(server, PortProtocol.GRPC, loop, this);
    }

    @Override
    public void connected(Channel channel) {
        Http2Client connection = Http2Client.shared(channel, ready -> {
            connecting = false;
            connections.add(ready);
            serveWaiting();
        });
        connection.keepAlive(ClientConnection.PING_INTERVAL, ClientConnection.PING_TIMEOUT);
        closeWhenIdle(channel, connection, Dialer.TIMEOUT);
        channel.closeFuture().addListener(_ -> {
            connections.remove(connection);
            if (!connection.isReady()) {
                connectFailed("it did not start HTTP/2; check its limits.rpc_max_conns_per_client");
            }
        });
    }

    /** The first check also closes a connection to a server that has not sent its settings. */
    private void closeWhenIdle(Channel channel, Http2Client connection, Duration delay) {
        loop.schedule(
                () -> {
                    if (connection.isIdle()) {
                        channel.close();
                    } else {
                        closeWhenIdle(channel, connection, IDLE_CHECK_INTERVAL);
                    }
                },
                delay.toNanos(),
                TimeUnit.NANOSECONDS);
    }

    @Override
    public void failed(CallFailedException cause) {
        connectFailed(String.valueOf(cause.getMessage()));
    }

    private void connectFailed(String reason) {
        connecting = false;
        unreachable.run();
        failWaiting(new Status(Code.UNAVAILABLE, "failed to relay the call to " + server.nodeName() + ": " + reason));
    }

    private void failWaiting(Status status) {
        while (!waiting.isEmpty()) {
            waiting.removeFirst().end(status);
        }
    }
}
