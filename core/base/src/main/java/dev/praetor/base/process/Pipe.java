package dev.praetor.base.process;

import java.io.Closeable;
import java.io.IOException;

/**
 * This process's end of a pipe to a child. No call blocks, because a grandchild may hold the other end open
 * indefinitely and a blocked read cannot be interrupted. Not thread-safe.
 */
interface Pipe extends Closeable {

    /** The read end. */
    interface Source extends Pipe {

        /** Returns the number of bytes read: 0 if none are available, or -1 if all writers have closed. */
        int read(byte[] into) throws IOException;
    }

    /** The write end. */
    interface Sink extends Pipe {

        /**
         * Returns the number of bytes written, which is 0 if the pipe is full.
         *
         * @throws IOException if all readers have closed
         */
        int write(byte[] bytes, int from, int length) throws IOException;
    }
}
