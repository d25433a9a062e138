package dev.praetor.grpc.support;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A grpc-java client on one connection that starts with the gRPC type byte. Messages are raw bytes. */
public final class GrpcClient implements AutoCloseable {

    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final ManagedChannel channel;

    public GrpcClient(InetSocketAddress server) {
        channel = NettyChannelBuilder.forAddress(server)
                .eventLoopGroup(loops)
                .channelFactory(GrpcClient::connection)
                .usePlaintext()
                .disableRetry()
                .build();
    }

    private static NioSocketChannel connection() {
        NioSocketChannel created = new NioSocketChannel();
        created.pipeline().addLast(new TypeByte());
        return created;
    }

    /** Writes the type byte before the client's first write. */
    private static final class TypeByte extends ChannelOutboundHandlerAdapter {

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // A failure surfaces in the writes that follow.
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            context.write(Unpooled.wrappedBuffer(new byte[] {8}));
            context.write(message, promise);
            context.pipeline().remove(this);
        }
    }

    private static final class BytesMarshaller implements MethodDescriptor.Marshaller<byte[]> {

        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                return message.readAllBytes();
            } catch (IOException cause) {
                throw new UncheckedIOException(cause);
            }
        }
    }

    /** Starts a call and reads all response messages. */
    public Call call(String method, byte[] request) {
        return call(method, request, new Metadata(), Integer.MAX_VALUE);
    }

    /**
     * Starts a call.
     *
     * @param messages the number of response messages to request
     */
    public Call call(String method, byte[] request, Metadata metadata, int messages) {
        BytesMarshaller marshaller = new BytesMarshaller();
        MethodDescriptor<byte[], byte[]> descriptor = MethodDescriptor.newBuilder(marshaller, marshaller)
                .setType(MethodType.SERVER_STREAMING)
                .setFullMethodName(method)
                .build();
        ClientCall<byte[], byte[]> delegate = channel.newCall(descriptor, CallOptions.DEFAULT);
        Call call = new Call(delegate);
        delegate.start(call, metadata);
        delegate.request(messages);
        delegate.sendMessage(request);
        delegate.halfClose();
        return call;
    }

    /** Starts a bidirectional streaming call. */
    public Call openStream(String method) {
        BytesMarshaller marshaller = new BytesMarshaller();
        ClientCall<byte[], byte[]> delegate = channel.newCall(
                MethodDescriptor.newBuilder(marshaller, marshaller)
                        .setType(MethodType.BIDI_STREAMING)
                        .setFullMethodName(method)
                        .build(),
                CallOptions.DEFAULT);
        Call call = new Call(delegate);
        delegate.start(call, new Metadata());
        delegate.request(Integer.MAX_VALUE);
        return call;
    }

    /** A call in progress. */
    public static final class Call extends ClientCall.Listener<byte[]> {

        private final ClientCall<byte[], byte[]> delegate;
        private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();

        Call(ClientCall<byte[], byte[]> delegate) {
            this.delegate = delegate;
        }

        @Override
        public void onMessage(byte[] message) {
            seen.add(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            seen.add(status);
        }

        /** Waits for the next message. */
        public byte[] message() {
            Object next = next();
            if (next instanceof byte[] message) {
                return message;
            }
            throw new AssertionError("expected a message, got " + next);
        }

        /** Waits for the final status. Fails if a message arrives first. */
        public Status end() {
            Object next = next();
            if (next instanceof Status status) {
                return status;
            }
            throw new AssertionError("expected the final status, got a message");
        }

        /** Returns the next message or status, or {@code null} if none has arrived. */
        public @Nullable Object poll() {
            return seen.poll();
        }

        private Object next() {
            try {
                Object next = seen.poll(30, TimeUnit.SECONDS);
                if (next == null) {
                    throw new AssertionError("timed out waiting for the server");
                }
                return next;
            } catch (InterruptedException cause) {
                throw new IllegalStateException(cause);
            }
        }

        public void send(byte[] message) {
            delegate.sendMessage(message);
        }

        /** Half-closes the call. */
        public void finish() {
            delegate.halfClose();
        }

        public void cancel() {
            delegate.cancel("the test has seen enough", null);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
