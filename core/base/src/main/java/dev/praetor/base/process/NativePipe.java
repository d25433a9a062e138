package dev.praetor.base.process;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.FileDescriptor;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An OS pipe with both ends in this process, created with Netty's Linux library because the JDK has no non-blocking
 * pipe that a child can inherit. The child's end is reopened through {@code /proc} and must be closed here once the
 * child has started. Not thread-safe.
 */
final class NativePipe implements Pipe.Source, Pipe.Sink {

    private static final int CHUNK_SIZE = 8 * 1024;
    private static final File DESCRIPTORS = new File("/proc/self/fd");

    private final FileDescriptor parentFd;
    private final FileDescriptor childFd;
    private final ByteBuf buffer = Unpooled.directBuffer(CHUNK_SIZE, CHUNK_SIZE);

    private NativePipe(FileDescriptor parentFd, FileDescriptor childFd) {
        this.parentFd = parentFd;
        this.childFd = childFd;
    }

    /** Whether native pipes are available. The first call loads the library. */
    static boolean isAvailable() {
        return Epoll.isAvailable() && DESCRIPTORS.isDirectory();
    }

    /** A pipe that a program writes into. */
    static NativePipe fromChild() throws IOException {
        FileDescriptor[] ends = FileDescriptor.pipe();
        return new NativePipe(ends[0], ends[1]);
    }

    /** A pipe that a program reads from. */
    static NativePipe toChild() throws IOException {
        FileDescriptor[] ends = FileDescriptor.pipe();
        return new NativePipe(ends[1], ends[0]);
    }

    /** Returns the child's end, for redirection at startup. */
    File childEnd() {
        return new File(DESCRIPTORS, Integer.toString(childFd.intValue()));
    }

    /**
     * Call this after the child has started or failed to start. Until then, this process cannot see the end of the
     * stream.
     */
    void closeChildEnd() throws IOException {
        childFd.close();
    }

    @Override
    public int read(byte[] into) throws IOException {
        ByteBuffer chunk = buffer.internalNioBuffer(0, Math.min(into.length, CHUNK_SIZE));
        int start = chunk.position();
        int length = parentFd.read(chunk, start, chunk.limit());
        if (length > 0) {
            chunk.get(start, into, 0, length);
        }
        return length;
    }

    @Override
    public int write(byte[] bytes, int from, int length) throws IOException {
        int part = Math.min(length, CHUNK_SIZE);
        ByteBuffer chunk = buffer.internalNioBuffer(0, part);
        int start = chunk.position();
        chunk.put(start, bytes, from, part);
        return parentFd.write(chunk, start, start + part);
    }

    @Override
    public void close() throws IOException {
        if (buffer.refCnt() > 0) {
            buffer.release();
            parentFd.close();
        }
    }
}
