package dev.praetor.grpc.http2;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import org.jspecify.annotations.Nullable;

/** Stream data that is written as the flow control window allows. Confined to the connection's event loop. */
final class OutgoingData implements Http2RemoteFlowController.FlowControlled {

    private final DataFrames frames;
    private final int stream;
    private final byte[] data;
    private final int end;
    private final int maxFrameSize;
    private final ChannelFutureListener listener;
    private int start;

    /**
     * Creates data to queue in the flow controller.
     *
     * @param listener notified when the last write succeeds or fails, but not if the stream ends first
     */
    OutgoingData(
            DataFrames frames,
            int stream,
            byte[] data,
            int start,
            int end,
            int maxFrameSize,
            ChannelFutureListener listener) {
        this.frames = frames;
        this.stream = stream;
        this.data = data;
        this.start = start;
        this.end = end;
        this.maxFrameSize = maxFrameSize;
        this.listener = listener;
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
            frames.write(stream, data, start, length, start + length == end ? listener : null);
            start += length;
        }
    }

    @Override
    public boolean merge(ChannelHandlerContext context, Http2RemoteFlowController.FlowControlled next) {
        return false;
    }

    @Override
    public void writeComplete() {
        // The write's future notifies the listener.
    }

    @Override
    public void error(@Nullable ChannelHandlerContext context, Throwable cause) {
        // The stream has ended, and its call is notified separately.
    }
}
