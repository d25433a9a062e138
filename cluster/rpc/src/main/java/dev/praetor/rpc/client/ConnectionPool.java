package dev.praetor.rpc.client;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.ServerAddress;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Makes RPCs over pooled connections: one multiplexed connection per server, dialed on first use and after a failure,
 * with one stream per call in flight (wire-rpc.md section 2). A call made on an event loop stays on that loop and uses
 * its connection, except that the loops of a large machine share connections. Calls from other threads share one
 * connection. Thread-safe and non-blocking.
 */
public final class ConnectionPool implements CallClient {

    private static final int MAX_REPLY_SIZE = 1 << 30;

    static final String SHUT_DOWN = "rpc pool is shut down";

    private record PeerKey(ServerAddress server, EventLoop loop) {}

    private final Dialer dialer;
    private final Loops loops;
    private final Limits limits;
    private final int maxLoops;
    private final ConcurrentMap<PeerKey, Peer> peers = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public ConnectionPool(Dialer dialer, PoolSettings settings) {
        this(dialer, settings, HeapPool.of(HeapShare.RPC_REPLIES));
    }

    /** Creates a pool with the given budget for responses. */
    public ConnectionPool(Dialer dialer, PoolSettings settings, HeapPool replies) {
        this.dialer = dialer;
        this.loops = dialer.loops();
        this.maxLoops = settings.maxLoops();
        // A response exists twice while its fragments are joined.
        int maxReplyBytes = (int) Math.min(MAX_REPLY_SIZE, replies.limit() / 2);
        this.limits = new Limits(
                settings.idleStreams(), settings.idleTime(), maxReplyBytes, replies, new LargeResponses(replies));
    }

    @Override
    public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
        return callFor(WriteOrigin.UNKNOWN, server, method, body, timeout);
    }

    @Override
    public Reply<byte[]> callFor(
            WriteOrigin client, ServerAddress server, String method, byte[] body, Duration timeout) {
        if (CallOrigin.isInsecureMethod(method)) {
            return InsecureCall.start(dialer, server, method, body, timeout);
        }
        PendingCall call = new PendingCall(server, method, body, timeout, client, System.nanoTime());
        submit(call, loopFor(server));
        return call.reply;
    }

    private EventLoop loopFor(ServerAddress server) {
        int current = loops.currentNumber();
        return loops.of(Math.floorMod(current < 0 ? server.hashCode() : current, maxLoops));
    }

    private void submit(PendingCall call, EventLoop loop) {
        if (closed) {
            call.reply.fail(CallFailedException.unconnected(SHUT_DOWN, null));
            return;
        }
        PeerKey peerKey = new PeerKey(call.server, loop);
        Peer known = peers.get(peerKey);
        Peer peer = known != null
                ? known
                : peers.computeIfAbsent(peerKey, key -> new Peer(this, key.server(), key.loop(), dialer, limits));
        call.peer(peer);
        if (!peer.run(() -> peer.submit(call))) {
            call.reply.fail(CallFailedException.unconnected(SHUT_DOWN, null));
        }
    }

    /** Resubmits a call to its server's current peer. Runs on the event loop of the previous peer. */
    void resubmit(PendingCall call) {
        submit(call, loopFor(call.server));
    }

    void forget(ServerAddress server, EventLoop loop, Peer peer) {
        peers.remove(new PeerKey(server, loop), peer);
    }

    @Override
    public void disconnect(ServerAddress server) {
        peers.forEach((key, peer) -> {
            if (key.server().equals(server)) {
                peer.run(peer::drain);
            }
        });
    }

    /** Returns the number of servers with a connection or with calls waiting for one, counted once per event loop. */
    public int size() {
        return peers.size();
    }

    @Override
    public void close() {
        closed = true;
        for (Peer each : peers.values()) {
            each.run(each::close);
        }
    }
}
