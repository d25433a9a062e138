package dev.praetor.grpc.http2;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC client connection that multiplexes calls. Calls can be started from any thread; all
 * state is confined to the connection's event loop.
 */
public final class ClientConnection {

    /** The keepalive ping interval while calls are open, and the ping timeout (wire-grpc.md section 3.2). */
    static final Duration PING_INTERVAL = Duration.ofSeconds(30);

    static final Duration PING_TIMEOUT = Duration.ofSeconds(10);

    /** The maximum message size in bytes. */
    private static final int MAX_MESSAGE_BYTES = 8 << 20;

    /** The maximum bytes buffered for incomplete messages, across all calls. */
    private static final long MAX_BUFFERED_BYTES =
            Math.max(2L * MAX_MESSAGE_BYTES, HeapShare.GRPC_CLIENT_BUFFERS.bytes());

    private static final AsciiString POST = AsciiString.cached("POST");
    private static final AsciiString HTTP = AsciiString.cached("http");
    private static final AsciiString GRPC = AsciiString.cached("application/grpc");
    private static final AsciiString TRAILERS = AsciiString.cached("trailers");

    private static final Status CONNECTION_LOST = new Status(Code.UNAVAILABLE, "the connection to the server was lost");

    private final Http2Client client;
    private final EventExecutor loop;
    private final String authority;
    private long buffered;

    /** A handle for cancelling a call. */
    public interface CallHandle {

        /** Cancels the call. Its listener is not notified again. Idempotent. */
        void cancel();
    }

    /** The sending side of a bidirectional call. Thread-safe. */
    public interface RequestStream {

        /** Sends messages with their gRPC prefixes, and runs an action on the event loop once they are written. */
        void send(byte[] messages, Runnable written);

        /** Tells the server that no more messages follow. */
        void halfClose();
    }

    private ClientConnection(Http2Client client, EventExecutor loop, String authority) {
        this.client = client;
        this.loop = loop;
        this.authority = authority;
    }

    /**
     * Starts gRPC on a new connection. Must be called on its event loop.
     *
     * @param authority the value of the {@code :authority} header
     */
    public static ClientConnection over(Channel channel, String authority) {
        return over(channel, authority, PING_INTERVAL, PING_TIMEOUT);
    }

    /** Like the other {@code over}, with another keepalive. Consul's servers close a connection that pings too often. */
    public static ClientConnection over(
            Channel channel, String authority, Duration pingInterval, Duration pingTimeout) {
        Http2Client client = Http2Client.over(channel);
        client.keepAlive(pingInterval, pingTimeout);
        return new ClientConnection(client, channel.eventLoop(), authority);
    }

    /**
     * Starts a call.
     *
     * @param method {@code package.Service/Method}
     * @param request a message with its gRPC prefix
     */
    public CallHandle call(String method, byte[] request, ResponseListener listener) {
        return call(method, Map.of(), request, listener);
    }

    /** Starts a call with metadata, whose keys are lowercase and whose values are printable ASCII. */
    public CallHandle call(String method, Map<String, String> metadata, byte[] request, ResponseListener listener) {
        Call call = new Call(listener);
        onLoop(() -> call.start(method, metadata, request));
        return call;
    }

    /** Starts a bidirectional call with its first message. */
    public RequestStream stream(String method, byte[] first, ResponseListener listener) {
        Call call = new Call(listener);
        onLoop(() -> call.open(method));
        call.send(first, () -> {});
        return call;
    }

    /** Closes the connection once it has no calls. A call that starts after that fails. Thread-safe. */
    public void retire() {
        onLoop(client::retire);
    }

    private void onLoop(Runnable task) {
        if (loop.inEventLoop()) {
            task.run();
        } else {
            loop.execute(task);
        }
    }

    /** A call's listener and its partially received message. */
    private final class Call implements CallHandle, RequestStream, Http2Client.StreamListener {

        private final ResponseListener listener;
        private final MessageBuffer buffer = new MessageBuffer(MAX_MESSAGE_BYTES, "");
        private int streamId;
        private boolean ended;
        private int charged;

        Call(ResponseListener listener) {
            this.listener = listener;
        }

        void start(String method, Map<String, String> metadata, byte[] request) {
            if (!ended) {
                Http2Headers headers = requestHeaders(method);
                metadata.forEach(headers::add);
                streamId = client.request(headers, request, this);
                client.enlargeWindows(streamId);
            }
        }

        void open(String method) {
            streamId = client.open(requestHeaders(method), this);
            client.enlargeWindows(streamId);
        }

        @Override
        public void send(byte[] messages, Runnable written) {
            onLoop(() -> {
                if (!ended) {
                    client.write(streamId, messages, false).addListener(done -> {
                        if (done.isSuccess()) {
                            written.run();
                        }
                    });
                }
            });
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
        public void halfClose() {
            onLoop(() -> {
                if (!ended) {
                    client.write(streamId, new byte[0], true);
                }
            });
        }

        private Http2Headers requestHeaders(String method) {
            return new DefaultHttp2Headers()
                    .method(POST)
                    .scheme(HTTP)
                    .path("/" + method)
                    .authority(authority)
                    .add("content-type", GRPC)
                    .add("te", TRAILERS);
        }

        @Override
        public void cancel() {
            onLoop(() -> {
                ended = true;
                client.cancel(streamId);
            });
        }

        @Override
        public void headers(Http2Headers headers, boolean last) {
            if (last) {
                end(ResponseHeaders.status(headers));
            } else if (!ended) {
                listener.metadata(ResponseHeaders.metadata(headers));
            }
        }

        @Override
        public void data(ByteBuf data, boolean last) {
            if (ended) {
                return;
            }
            Status error = deliverMessages(data);
            if (error == null) {
                error = chargeBuffer();
            }
            if (error != null) {
                end(error);
                client.cancel(streamId);
            }
        }

        private @Nullable Status deliverMessages(ByteBuf data) {
            while (data.isReadable() && !ended) {
                Status error = buffer.add(data.readSlice(Math.min(data.readableBytes(), buffer.missing())));
                if (error != null) {
                    return error;
                }
                byte[] message = buffer.message();
                if (message != null) {
                    buffer.clear();
                    listener.message(message);
                }
            }
            return null;
        }

        private @Nullable Status chargeBuffer() {
            int bytes = ended || buffer.isEmpty() ? 0 : buffer.capacity();
            buffered += bytes - charged;
            charged = bytes;
            return bytes > 0 && buffered > MAX_BUFFERED_BYTES
                    ? new Status(
                            Code.RESOURCE_EXHAUSTED,
                            "gRPC memory limit exceeded: incomplete responses may hold " + MAX_BUFFERED_BYTES
                                    + " bytes")
                    : null;
        }

        @Override
        public void closed() {
            end(CONNECTION_LOST);
            chargeBuffer();
        }

        private void end(Status status) {
            if (!ended) {
                ended = true;
                listener.ended(status);
            }
        }
    }
}
