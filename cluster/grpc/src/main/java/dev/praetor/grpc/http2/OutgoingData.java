package dev.praetor.grpc.http2;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import org.jspecify.annotations.Nullable;

/**
 * One part of a response, written as the flow control window allows. It reports to its call exactly once, when it has
 * left the process or was discarded. Confined to the connection's event loop.
 */
final class OutgoingData implements Http2RemoteFlowController.FlowControlled, ChannelFutureListener {

    private final IncomingCall call;
    private final DataFrames frames;
    private final int stream;
    private final byte[] data;
    private final int end;
    private final int maxFrameSize;
    private int start;
    private boolean reported;

    OutgoingData(IncomingCall call, DataFrames frames, int stream, byte[] data, int start, int end, int maxFrameSize) {
        this.call = call;
        this.frames = frames;
        this.stream = stream;
        this.data = data;
        this.start = start;
        this.end = end;
        this.maxFrameSize = maxFrameSize;
    }

    @Override
    public int size() {
        return end - start;
    }

    @Override
    public void write(ChannelHandlerContext context, int allowed) {
        int stop = Math.min(end, start + allowed);
        while (start < stop) {
            int length = Math.min(maxFrameSize, stop - start);
            frames.write(stream, data, start, length, start + length == end ? this : null);
            start += length;
        }
    }

    @Override
    public boolean merge(ChannelHandlerContext context, Http2RemoteFlowController.FlowControlled next) {
        return false;
    }

    @Override
    public void writeComplete() {
        // The data is still queued for the socket until operationComplete.
    }

    @Override
    public void error(@Nullable ChannelHandlerContext context, Throwable cause) {
        report(false);
    }

    @Override
    public void operationComplete(ChannelFuture written) {
        report(written.isSuccess());
    }

    private void report(boolean success) {
        if (!reported) {
            reported = true;
            call.partDone(data, success);
        }
    }
}
