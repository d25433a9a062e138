package dev.praetor.rpc.client;

import dev.praetor.rpc.yamux.SessionListener;
import dev.praetor.rpc.yamux.Stream;
import dev.praetor.rpc.yamux.StreamHandler;
import dev.praetor.rpc.yamux.YamuxHandler;
import dev.praetor.rpc.yamux.YamuxSettings;
import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** One multiplexed connection to a server, and its call streams. Confined to the connection's event loop. */
final class PooledConnection implements SessionListener {

    private final Peer peer;
    private final YamuxHandler handler = new YamuxHandler(true, YamuxSettings.DEFAULT, this);
    private final Deque<CallStream> idle = new ArrayDeque<>();
    private boolean draining;
    private int active;
    private long sequence;
    private long lastUsed = System.nanoTime();

    PooledConnection(Peer peer, Channel channel) {
        this.peer = peer;
        channel.pipeline().addLast(handler);
    }

    /** Returns whether the connection accepts new calls. */
    boolean isUsable() {
        return !draining && handler.session().isUsable();
    }

    boolean isFull() {
        return handler.session().isFull();
    }

    int active() {
        return active;
    }

    long lastUsed() {
        return lastUsed;
    }

    /** Starts a call. Returns false if no stream is available. */
    boolean start(PendingCall call) {
        CallStream stream = idle.pollLast();
        if (stream == null) {
            if (!handler.session().mayOpen()) {
                return false;
            }
            stream = new CallStream(this, peer);
            stream.attach(handler.session().open(stream));
        }
        active++;
        stream.start(call, ++sequence);
        return true;
    }

    /** Called when a call gets its response. Keeps the stream if it is reusable. */
    void finished(PendingCall call, CallStream stream, boolean reusable) {
        active--;
        lastUsed = System.nanoTime();
        peer.finished(call);
        if (reusable) {
            recycle(stream);
        }
        peer.serveWaiting();
        closeWhenUnused();
    }

    private void recycle(CallStream stream) {
        if (isUsable() && idle.size() < peer.settings().idleStreams()) {
            idle.addLast(stream);
        } else {
            stream.close();
        }
    }

    /** Called when a stream closes unexpectedly. */
    void lost(CallStream stream, @Nullable PendingCall call) {
        if (call == null) {
            idle.remove(stream);
            return;
        }
        active--;
        peer.finished(call);
        closeWhenUnused();
    }

    /** Called when a call is canceled or times out. */
    void abandon(CallStream stream) {
        active--;
        lastUsed = System.nanoTime();
        stream.abandon();
        peer.serveWaiting();
        closeWhenUnused();
    }

    @Override
    public StreamHandler accepted(Stream stream) {
        // Servers never open streams, so reset any that they do.
        stream.reset();
        return new CallStream(this, peer);
    }

    @Override
    public void goingAway() {
        drain();
    }

    /** Accepts no more calls, and closes the connection after the last one. */
    void drain() {
        draining = true;
        peer.retire(this);
        closeWhenUnused();
    }

    @Override
    public void backlogSlotFreed() {
        peer.serveWaiting();
    }

    @Override
    public void ended(String reason) {
        idle.clear();
        peer.ended(this);
    }

    private void closeWhenUnused() {
        if (active == 0 && !isUsable()) {
            close("EOF");
        }
    }

    /** Closes the connection and fails the calls in flight. */
    void close(String reason) {
        handler.session().end(reason);
    }
}
