package dev.praetor.base.process;

import java.io.IOException;

/** One stream between this process and a child, pumped in chunks by the waiting thread. */
sealed interface Transfer {

    /** Transfers what it can without blocking and returns whether it made progress. */
    boolean pump();

    /** Whether the transfer is finished. */
    boolean isDone();

    /** Closes the pipe, even if the other end is still open. */
    void close();

    /** The program's output. */
    final class Output implements Transfer {

        private static final int CHUNK_SIZE = 8 * 1024;

        private final Pipe.Source pipe;
        private final ProcessStreams.OutputConsumer receiver;
        private final byte[] buffer = new byte[CHUNK_SIZE];
        private boolean done;

        Output(Pipe.Source pipe, ProcessStreams.OutputConsumer receiver) {
            this.pipe = pipe;
            this.receiver = receiver;
        }

        @Override
        public boolean pump() {
            if (done) {
                return false;
            }
            int length;
            try {
                length = pipe.read(buffer);
            } catch (IOException closed) {
                length = -1;
            }
            if (length > 0) {
                receiver.accept(buffer, length);
            }
            if (length < 0) {
                close();
            }
            return length > 0;
        }

        @Override
        public boolean isDone() {
            return done;
        }

        @Override
        public void close() {
            done = true;
            closeQuietly(pipe);
        }
    }

    /** The program's input. */
    final class Input implements Transfer {

        private final Pipe.Sink pipe;
        private final byte[] bytes;
        private int written;
        private boolean done;

        Input(Pipe.Sink pipe, byte[] bytes) {
            this.pipe = pipe;
            this.bytes = bytes;
        }

        @Override
        public boolean pump() {
            if (done) {
                return false;
            }
            int before = written;
            try {
                written += written == bytes.length ? 0 : pipe.write(bytes, written, bytes.length - written);
            } catch (IOException unread) {
                // the program may exit without reading all of its input
                close();
                return false;
            }
            if (written == bytes.length) {
                close();
            }
            return written > before;
        }

        @Override
        public boolean isDone() {
            return done;
        }

        @Override
        public void close() {
            done = true;
            closeQuietly(pipe);
        }
    }

    private static void closeQuietly(Pipe pipe) {
        try {
            pipe.close();
        } catch (IOException ignored) {
            // harmless: the pipe is no longer used
        }
    }
}
