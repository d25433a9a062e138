package dev.praetor.base.process;

import java.io.IOException;

/** One stream between this process and a child, pumped in chunks by the waiting thread. */
sealed interface Transfer {

    /** Transfers what it can without blocking and returns whether it made progress. */
    boolean move();

    /** Whether the transfer is finished. */
    boolean isOver();

    /** Closes the pipe, even if the other end is still open. */
    void close();

    /** The program's output. */
    final class Output implements Transfer {

        private static final int PIECE = 8 * 1024;

        private final Pipe.Source pipe;
        private final ProcessStreams.Printed receiver;
        private final byte[] piece = new byte[PIECE];
        private boolean over;

        Output(Pipe.Source pipe, ProcessStreams.Printed receiver) {
            this.pipe = pipe;
            this.receiver = receiver;
        }

        @Override
        public boolean move() {
            if (over) {
                return false;
            }
            int length;
            try {
                length = pipe.read(piece);
            } catch (IOException gone) {
                length = -1;
            }
            if (length > 0) {
                receiver.take(piece, length);
            }
            if (length < 0) {
                close();
            }
            return length > 0;
        }

        @Override
        public boolean isOver() {
            return over;
        }

        @Override
        public void close() {
            over = true;
            closeQuietly(pipe);
        }
    }

    /** The program's input. */
    final class Input implements Transfer {

        private final Pipe.Sink pipe;
        private final byte[] bytes;
        private int moved;
        private boolean over;

        Input(Pipe.Sink pipe, byte[] bytes) {
            this.pipe = pipe;
            this.bytes = bytes;
        }

        @Override
        public boolean move() {
            if (over) {
                return false;
            }
            int before = moved;
            try {
                moved += moved == bytes.length ? 0 : pipe.write(bytes, moved, bytes.length - moved);
            } catch (IOException unread) {
                // the program may exit without reading all of its input
                close();
                return false;
            }
            if (moved == bytes.length) {
                close();
            }
            return moved > before;
        }

        @Override
        public boolean isOver() {
            return over;
        }

        @Override
        public void close() {
            over = true;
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
