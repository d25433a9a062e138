package dev.praetor.rpc.yamux;

import io.netty.buffer.ByteBuf;

/** A placeholder for a stream that has no handler yet. */
final class NoOpStreamHandler implements StreamHandler {

    static final StreamHandler HANDLER = new NoOpStreamHandler();

    private NoOpStreamHandler() {}

    @Override
    public void data(ByteBuf bytes, int from, int to) {}

    @Override
    public void finished() {}

    @Override
    public void broken(String reason) {}
}
