package dev.praetor.grpc.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs an {@link Http2Client} on the calling thread over a blocking socket, for a single ping or request. Health checks
 * use it so that they share their dialing, TLS and deadline code with the other check types. Close the socket to abort
 * a method. Errors use Go's wording. Not thread-safe.
 */
public final class BlockingClient implements AutoCloseable {

    /** The maximum size of a response body. */
    private static final int MAX_BODY_BYTES = 64 * 1024;

    /** Pooled buffers are cached per thread, and each check runs on a new thread. */
    private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false);

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Http2Client client;

    public BlockingClient() {
        this(true);
    }

    /** Creates a client for {@link #fetch}. Web servers often send headers that HTTP/2 forbids, such as Upgrade. */
    public static BlockingClient forWebServer() {
        return new BlockingClient(false);
    }

    private BlockingClient(boolean validateHeaders) {
        channel.config().setAllocator(HEAP);
        client = Http2Client.over(channel, validateHeaders);
    }

    /** Returns whether the server has confirmed that it supports HTTP/2. */
    public boolean isReady() {
        return client.isReady();
    }

    /** Sends a ping and waits for the acknowledgment. */
    public void ping(InputStream in, OutputStream out) throws IOException {
        client.ping();
        runUntil(client::isPingAcknowledged, in, out);
    }

    /**
     * Sends a request and waits for the complete response.
     *
     * @param headers with lowercase names, including the pseudo-headers
     */
    public Http2Response send(List<Map.Entry<String, String>> headers, byte[] body, InputStream in, OutputStream out)
            throws IOException {
        Http2Headers request = new DefaultHttp2Headers();
        headers.forEach(header -> request.add(header.getKey(), header.getValue()));
        Collector response = new Collector();
        client.request(request, body, response);
        runUntil(() -> response.complete || response.error != null, in, out);
        if (response.complete) {
            return new Http2Response(response.headers, response.body.toByteArray());
        }
        String failure = client.failure();
        throw new IOException(failure == null ? response.error : failure);
    }

    /**
     * Sends a request and passes the response's body on as it arrives. Once the headers are in, an error only ends the
     * body.
     *
     * @param headers with lowercase names, including the pseudo-headers
     */
    public Http2Head fetch(
            List<Map.Entry<String, String>> headers,
            byte[] body,
            Consumer<byte[]> sink,
            InputStream in,
            OutputStream out)
            throws IOException {
        Http2Headers request = new DefaultHttp2Headers(false);
        headers.forEach(header ->
                request.add(header.getKey(), new AsciiString(header.getValue().getBytes(StandardCharsets.UTF_8))));
        StreamedResponse response = new StreamedResponse(sink);
        if (body.length == 0) {
            client.requestWithoutBody(request, response);
        } else {
            client.request(request, body, response);
        }
        try {
            runUntil(response::isDone, in, out);
        } catch (IOException broken) {
            return response.headOrThrow(() -> broken);
        }
        return response.headOrThrow(
                () -> new IOException(Objects.requireNonNullElse(client.failure(), response.error())));
    }

    private void runUntil(BooleanSupplier done, InputStream in, OutputStream out) throws IOException {
        while (!done.getAsBoolean()) {
            if (client.failure() != null || !channel.isOpen()) {
                throw new IOException(client.failure() == null ? "http2: client connection lost" : client.failure());
            }
            writePending(out);
            channel.writeInbound(readFrame(in));
        }
    }

    private void writePending(OutputStream out) throws IOException {
        ByteArrayOutputStream pending = new ByteArrayOutputStream();
        for (ByteBuf buffer = channel.readOutbound(); buffer != null; buffer = channel.readOutbound()) {
            pending.writeBytes(ByteBufUtil.getBytes(buffer));
            buffer.release();
        }
        if (pending.size() > 0) {
            pending.writeTo(out);
            out.flush();
        }
    }

    /** Reads one frame at a time, so that a truncated frame or an HTTP/1 server gets a specific error. */
    private static ByteBuf readFrame(InputStream in) throws IOException {
        byte[] header = in.readNBytes(Http2CodecUtil.FRAME_HEADER_LENGTH);
        if (header.length < Http2CodecUtil.FRAME_HEADER_LENGTH) {
            throw new EOFException(header.length == 0 ? "EOF" : "unexpected EOF");
        }
        int length = Unpooled.wrappedBuffer(header).getUnsignedMedium(0);
        if (length > Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE) {
            boolean http1 = new String(header, StandardCharsets.ISO_8859_1).startsWith("HTTP/1.");
            throw new IOException("http2: failed reading the frame payload: http2: frame too large"
                    + (http1 ? ", note that the frame header looked like an HTTP/1.1 header" : ""));
        }
        byte[] payload = in.readNBytes(length);
        if (payload.length < length) {
            throw new EOFException("unexpected EOF");
        }
        return Unpooled.copiedBuffer(header, payload);
    }

    /** Releases the client's buffers. The caller closes the socket. */
    @Override
    public void close() {
        channel.finishAndReleaseAll();
    }

    /** Collects a response. The first of completion and error applies. */
    private static final class Collector implements Http2Client.StreamListener {

        private final Map<String, String> headers = new HashMap<>();
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();
        private boolean complete;
        private @Nullable String error;

        @Override
        public void headers(Http2Headers received, boolean last) {
            if (!last) {
                // Only the final response counts, so any number of 1xx responses needs no memory.
                headers.clear();
            }
            received.forEach(header ->
                    headers.put(header.getKey().toString(), header.getValue().toString()));
            complete = last;
        }

        @Override
        public void data(ByteBuf data, boolean last) {
            if (body.size() + data.readableBytes() > MAX_BODY_BYTES) {
                fail("the response exceeds " + MAX_BODY_BYTES + " bytes");
                return;
            }
            body.writeBytes(ByteBufUtil.getBytes(data));
            complete = last;
        }

        @Override
        public void reset(long errorCode) {
            fail("stream terminated by RST_STREAM with error code: " + errorCode);
        }

        @Override
        public void closed() {
            fail("http2: the stream ended without a valid response");
        }

        private void fail(String message) {
            if (error == null) {
                error = message;
            }
        }
    }
}
