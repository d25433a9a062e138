package dev.praetor.agent.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.base.task.Tasks;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.grpc.http2.GrpcObserver;
import dev.praetor.grpc.registry.ServerMethods;
import dev.praetor.model.error.Obstacle;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.client.DialListener;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.select.Destination;
import dev.praetor.rpc.select.Rejection;
import dev.praetor.rpc.select.SentCall;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Makes gRPC calls to the current server over one connection. When the server changes, new calls use the new connection
 * and in-flight calls stay on the old. A server that becomes current again gets no second connection while its first is
 * open, because streams outlive many changes of server. If the destination moves a server's calls, they end as
 * unavailable, and their owners start them again. A call that a busy server rejects goes to a substitute.
 * Thread-safe. The lock is not held during callbacks.
 */
final class ServerStreams implements Subscriptions {

    /** Behind a load balancer, the probes of the RPC connection say nothing about the server that has the streams. */
    private static final Duration BALANCED_KEEPALIVE = Duration.ofSeconds(3);

    private final Dialer dialer;
    private final Destination servers;
    private final GrpcObserver observer;

    @GuardedBy("this")
    private @Nullable Link current;

    /** The links that have not ended. All but the current one close after their last call. */
    @GuardedBy("this")
    private final Map<ServerAddress, Link> links = new HashMap<>();

    @GuardedBy("this")
    private boolean closed;

    ServerStreams(Dialer dialer, Destination servers) {
        this(dialer, servers, GrpcObserver.NONE);
    }

    ServerStreams(Dialer dialer, Destination servers, GrpcObserver observer) {
        this.observer = observer;
        this.dialer = dialer;
        this.servers = servers;
    }

    /** The server and the connection that a call's responses come from. */
    record Origin(ServerAddress server, ClientConnection connection) {}

    /** A listener that learns its call's origin before the first response. */
    interface OriginListener extends ResponseListener {

        void opened(Origin origin);
    }

    /** An open or pending connection. Guarded by the enclosing object's lock. */
    private final class Link implements DialListener {

        private final ServerAddress server;
        private final long generation = servers.generation();
        private final Set<Attempt> waiting = new LinkedHashSet<>();
        private @Nullable ClientConnection connection;

        Link(ServerAddress server) {
            this.server = server;
        }

        @Override
        public void connected(Channel channel) {
            ClientConnection created = servers.isLoadBalancer(server)
                    ? ClientConnection.over(channel, server.nodeName(), BALANCED_KEEPALIVE, BALANCED_KEEPALIVE)
                    : ClientConnection.over(channel, server.nodeName());
            observer.connectionOpened();
            channel.closeFuture().addListener(_ -> {
                observer.connectionClosed();
                end();
            });
            boolean obsolete;
            synchronized (ServerStreams.this) {
                connection = created;
                obsolete = closed || !equals(current);
            }
            startWaiting(created);
            if (obsolete) {
                created.retire();
            }
        }

        @Override
        public void failed(CallFailedException cause) {
            servers.failed(server, "subscribe", String.valueOf(cause.getMessage()));
            end();
            startWaiting(null);
        }

        private void end() {
            synchronized (ServerStreams.this) {
                links.remove(server, this);
            }
        }

        private void startWaiting(@Nullable ClientConnection created) {
            List<Attempt> all;
            synchronized (ServerStreams.this) {
                all = List.copyOf(waiting);
                waiting.clear();
            }
            all.forEach(each -> Tasks.run("stream_open", () -> each.begin(server, created)));
        }
    }

    @Override
    public ClientConnection.CallHandle subscribe(byte[] request, ResponseListener events) {
        return call(ServerMethods.SUBSCRIBE, Map.of(), request, events);
    }

    /** Starts a call with one request. Every failure is reported as its end, possibly before this returns. */
    ClientConnection.CallHandle call(
            String method, Map<String, String> metadata, byte[] request, ResponseListener replies) {
        observer.callStarted();
        Attempt attempt = new Attempt(method, metadata, request, replies, 0);
        try {
            attempt.send(servers.server());
        } catch (RpcException | TryAgainException e) {
            attempt.ended(new Status(Code.FAILED_PRECONDITION, String.valueOf(e.getMessage())));
        }
        return attempt;
    }

    /**
     * Returns the connection to a server, or {@code null} while it is pending, in which case the attempt is notified
     * later.
     */
    private @Nullable ClientConnection connection(ServerAddress server, Attempt attempt) {
        ClientConnection old;
        ClientConnection established;
        Link link;
        boolean isNew;
        synchronized (this) {
            links.computeIfPresent(server, (_, known) -> known.generation == servers.generation() ? known : null);
            isNew = !links.containsKey(server);
            link = links.computeIfAbsent(server, Link::new);
            // A substitute does not replace the current server, whose connection the next call needs.
            boolean replaces = attempt.moves == 0 && !link.equals(current);
            old = replaces && current != null ? current.connection : null;
            current = replaces ? link : current;
            established = link.connection;
            if (established == null) {
                attempt.await(link);
            }
        }
        if (old != null) {
            old.retire();
        }
        if (isNew) {
            dialer.dial(server, PortProtocol.GRPC, link);
        }
        return established;
    }

    /** A call that may not have its connection yet. */
    private final class Attempt implements ResponseListener, ClientConnection.CallHandle {

        private final String method;
        private final Map<String, String> metadata;
        private final byte[] request;
        private final ResponseListener replies;
        private final int moves;

        /** Fails when the call ends or is canceled. A success would count as a response from the server. */
        private final PendingReply<Void> completion = new PendingReply<>();

        /** Keeps a move from overtaking a message that the connection's thread is delivering. */
        private final Executor delivery = SerialExecutor.draining("stream", Runnable::run);

        private @Nullable Link awaited;

        /** The server, until its first message shows that it has accepted the call. */
        private volatile @Nullable ServerAddress undecided;

        /** The attempt at a substitute, which has taken over the listener. */
        private volatile @Nullable Attempt successor;

        @GuardedBy("this")
        private ClientConnection.@Nullable CallHandle call;

        @GuardedBy("this")
        private boolean cancelled;

        Attempt(String method, Map<String, String> metadata, byte[] request, ResponseListener replies, int moves) {
            this.method = method;
            this.metadata = metadata;
            this.request = request;
            this.replies = replies;
            this.moves = moves;
        }

        void send(ServerAddress server) {
            undecided = server;
            servers.track(server, new SentCall<>(completion, true, false, this::move))
                    .whenDone(_ -> {});
            ClientConnection established = connection(server, this);
            if (established != null) {
                begin(server, established);
            }
        }

        /** Waits for a connection. The caller holds the lock of the streams. */
        void await(Link link) {
            awaited = link;
            link.waiting.add(this);
        }

        /** @param connection {@code null} if it could not be established */
        void begin(ServerAddress server, @Nullable ClientConnection connection) {
            if (connection == null) {
                ended(new Status(Code.UNAVAILABLE, "no connection to a server"));
            } else {
                if (replies instanceof OriginListener listener) {
                    listener.opened(new Origin(server, connection));
                }
                opened(connection.call(method, metadata, request, this));
            }
        }

        private void opened(ClientConnection.CallHandle created) {
            boolean alreadyCancelled;
            synchronized (this) {
                call = created;
                alreadyCancelled = cancelled;
            }
            if (alreadyCancelled) {
                created.cancel();
            }
        }

        private synchronized boolean isCancelled() {
            return cancelled;
        }

        @Override
        public void metadata(Map<String, String> headers) {
            deliver(() -> replies.metadata(headers));
        }

        @Override
        public void message(byte[] message) {
            undecided = null;
            deliver(() -> replies.message(message));
        }

        @Override
        public void ended(Status status) {
            ServerAddress server = undecided;
            if (server == null
                    || moves == Rejection.MAX_MOVES
                    || Obstacle.parse(status.message(), false) != Obstacle.BUSY) {
                finish(status);
                return;
            }
            completion.fail(new RpcException("the stream was rejected"));
            servers.substitute(server, new Rejection(Obstacle.BUSY, "")).whenDone(outcome -> {
                if (outcome instanceof Outcome.Success<Optional<ServerAddress>> found
                        && found.value().isPresent()) {
                    deliver(() -> handOver(found.value().orElseThrow()));
                } else {
                    finish(status);
                }
            });
        }

        private void handOver(ServerAddress substitute) {
            Attempt next = new Attempt(method, metadata, request, replies, moves + 1);
            successor = next;
            next.send(substitute);
            if (isCancelled()) {
                next.cancel();
            }
        }

        private void finish(Status status) {
            deliver(() -> {
                synchronized (this) {
                    call = null;
                }
                cancel();
                replies.ended(status);
            });
        }

        private void deliver(Runnable event) {
            delivery.execute(() -> {
                if (!isCancelled() && successor == null) {
                    event.run();
                }
            });
        }

        private Reply<Void> move() {
            deliver(() -> {
                cancel();
                replies.ended(new Status(Code.UNAVAILABLE, "the server does not respond or has lost the leader"));
            });
            return Reply.done();
        }

        @Override
        public void cancel() {
            completion.fail(new RpcException("the stream has ended"));
            synchronized (ServerStreams.this) {
                if (awaited != null) {
                    awaited.waiting.remove(this);
                }
            }
            ClientConnection.CallHandle created;
            synchronized (this) {
                cancelled = true;
                created = call;
            }
            Attempt next = successor;
            if (next != null) {
                next.cancel();
            } else if (created != null) {
                created.cancel();
            }
        }
    }

    @Override
    public void close() {
        ClientConnection last;
        synchronized (this) {
            closed = true;
            last = current == null ? null : current.connection;
        }
        if (last != null) {
            last.retire();
        }
    }
}
