package dev.praetor.rpc.call;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.yamux.Stream;
import dev.praetor.rpc.yamux.StreamHandler;
import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.EventExecutor;

/**
 * Serves the calls on one yamux stream. If the peer closes the stream, the call in flight is canceled. Confined to the
 * connection's event loop.
 */
final class StreamCalls implements StreamHandler, CallSink {

    private final Stream stream;
    private final HeapPool outgoing;
    private final CallSequence sequence;
    private long reserved;

    StreamCalls(
            Stream stream,
            CallHandler handler,
            CallOrigin origin,
            EventExecutor loop,
            RpcObserver observer,
            CallLimits limits) {
        this.stream = stream;
        this.outgoing = limits.outgoing();
        this.sequence = new CallSequence(handler, origin, this, loop, observer, limits);
    }

    @Override
    public void data(ByteBuf bytes, int from, int to) {
        sequence.data(bytes, from, to);
        stream.awaitInput(sequence.hasPartialRequest());
    }

    @Override
    public void finished() {
        sequence.close();
        releaseBudget();
        stream.close();
    }

    @Override
    public void drained() {
        releaseBudget();
        sequence.drained();
    }

    @Override
    public void broken(String reason) {
        releaseBudget();
        sequence.close();
    }

    @Override
    public boolean write(byte[] head, byte[] body) {
        int size = head.length + body.length;
        if (!stream.canWriteImmediately(size)) {
            if (!outgoing.tryReserve(size, reserved + size)) {
                return false;
            }
            reserved += size;
        }
        stream.write(head, body);
        if (stream.pending() == 0) {
            releaseBudget();
        }
        return true;
    }

    private void releaseBudget() {
        outgoing.release(reserved);
        reserved = 0;
    }

    @Override
    public boolean isDrained() {
        return stream.pending() == 0;
    }

    @Override
    public void consumed(int bytes) {
        stream.consumed(bytes);
    }

    @Override
    public void end() {
        stream.close();
    }
}
