package dev.praetor.base.process;

import java.io.IOException;
import java.io.InputStream;

/**
 * Reads a program's output through the JDK's pipe when {@link NativePipe} is unavailable. The JDK drains and closes it
 * when the program exits, so leftover descendants cannot hold it open. Not thread-safe.
 */
final class StreamPipe implements Pipe.Source {

    private final Process process;
    private final InputStream stream;

    StreamPipe(Process process, InputStream stream) {
        this.process = process;
        this.stream = stream;
    }

    @Override
    public int read(byte[] into) throws IOException {
        boolean ended = !process.isAlive();
        int available = stream.available();
        if (available > 0) {
            return stream.read(into, 0, Math.min(available, into.length));
        }
        return ended ? -1 : 0;
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }
}
