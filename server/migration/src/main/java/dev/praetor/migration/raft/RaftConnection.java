package dev.praetor.migration.raft;

import static java.util.Objects.requireNonNullElse;

import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.SnapshotExchange;
import dev.praetor.rpc.client.DialListener;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.stream.SnapshotChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A connection that carries one request at a time. One thread calls it, and any thread may close it. */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing
final class RaftConnection {
    /** The limit for each of a response's two values. Real responses have about 150 bytes. */
    static final int MAX_RESPONSE_BYTES = 16 * 1024;

    private final Channel channel;
    private final SnapshotExchange streams;

    private RaftConnection(Channel channel, ServerAddress server) {
        this.channel = channel;
        this.streams = SnapshotChannel.over(channel, new CallOrigin(server.address(), false));
        // An idle connection closes when its server stops, so that it is not reused.
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
    }

    /** Connects by the deadline, which is a value of {@link System#nanoTime}. */
    static RaftConnection open(Dialer dialer, ServerAddress server, long deadline) throws IOException {
        CompletableFuture<RaftConnection> opened = new CompletableFuture<>();
        dialer.dial(server, PortProtocol.RAFT, new DialListener() {
            @Override
            public void connected(Channel channel) {
                opened.complete(new RaftConnection(channel, server));
            }

            @Override
            public void failed(CallFailedException cause) {
                opened.completeExceptionally(cause);
            }
        });
        try {
            return opened.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            throw new IOException(requireNonNullElse(failed.getCause(), failed).getMessage(), failed);
        } catch (TimeoutException cause) {
            opened.thenAccept(RaftConnection::close);
            throw new IOException("i/o timeout", cause);
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            opened.thenAccept(RaftConnection::close);
            throw new IOException("interrupted", cause);
        }
    }

    /** Sends a request and {@code size} bytes of data. After a failure, the caller must abort the connection. */
    RaftResponse call(byte[] request, InputStream data, long size, long deadline) throws IOException {
        long remaining = deadline - System.nanoTime();
        if (remaining <= 0) {
            throw new IOException("i/o timeout");
        }
        Future<?> timer = channel.eventLoop().schedule(this::abort, remaining, TimeUnit.NANOSECONDS);
        try {
            streams.output().write(request);
            send(data, size);
            streams.output().flush();
            byte[] error = streams.readValue(MAX_RESPONSE_BYTES);
            return RaftCodec.decode(error, streams.readValue(MAX_RESPONSE_BYTES));
        } finally {
            timer.cancel(false);
        }
    }

    /** The receiver would read surplus bytes as the next request, so the last chunk is sent only if the data ends there. */
    private void send(InputStream data, long size) throws IOException {
        byte[] chunk = new byte[(int) Math.min(size, 64 * 1024)];
        long remaining = size;
        while (remaining > 0) {
            int count = data.readNBytes(chunk, 0, (int) Math.min(remaining, chunk.length));
            remaining -= count;
            if (count == 0 || (remaining == 0 && data.read() >= 0)) {
                throw new IOException("the snapshot does not have the declared size of " + size + " bytes");
            }
            streams.output().write(chunk, 0, count);
        }
    }

    boolean isOpen() {
        return channel.isActive();
    }

    /** Closes an idle connection. */
    void close() {
        channel.close();
    }

    /** Resets the connection, which discards unsent data and fails the call in flight. */
    void abort() {
        streams.close();
    }
}
