package dev.praetor.cli.command;

import java.io.IOException;
import java.io.OutputStream;

/** Forwards bytes and records whether any were written. Not thread-safe. */
final class StartedStream extends OutputStream {

    private final OutputStream delegate;
    private boolean started;

    StartedStream(OutputStream delegate) {
        this.delegate = delegate;
    }

    boolean hasStarted() {
        return started;
    }

    @Override
    public void write(int b) throws IOException {
        started = true;
        delegate.write(b);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        started = true;
        delegate.write(bytes, from, length);
    }

    @Override
    public void flush() throws IOException {
        delegate.flush();
    }
}
