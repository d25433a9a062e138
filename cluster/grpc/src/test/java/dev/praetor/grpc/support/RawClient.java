package dev.praetor.grpc.support;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A client of the server port that writes HTTP/2 frame by frame, for requests that gRPC libraries do not send. */
public final class RawClient implements AutoCloseable {

    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int SETTINGS = 4;
    public static final int PING = 6;
    public static final int GOAWAY = 7;
    public static final int END_STREAM = 1;

    private static final int END_HEADERS = 4;

    private final Socket socket;
    private final DataInputStream in;
    private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder();
    private int nextStream = 1;

    public record Frame(int type, int flags, int stream, byte[] payload) {}

    /** Connects and sends the type byte of gRPC, but no preface. */
    public RawClient(InetSocketAddress server) throws IOException {
        socket = new Socket(server.getAddress(), server.getPort());
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
        socket.getOutputStream().write(8);
        in = new DataInputStream(socket.getInputStream());
    }

    public RawClient preface() throws IOException {
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        write(SETTINGS, 0, 0, new byte[0]);
        return this;
    }

    public void write(int type, int flags, int stream, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
        frame.putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload);
        socket.getOutputStream().write(frame.array());
    }

    /** Returns the headers of a valid request. */
    public static Http2Headers headers(String method) {
        return new DefaultHttp2Headers()
                .method("POST")
                .scheme("http")
                .path("/" + method)
                .add("content-type", "application/grpc");
    }

    /** Opens a stream and returns its ID. */
    public int begin(Http2Headers headers) throws IOException, Http2Exception {
        int stream = nextStream;
        nextStream += 2;
        ByteBuf block = Unpooled.buffer();
        encoder.encodeHeaders(stream, headers, block);
        write(HEADERS, END_HEADERS, stream, ByteBufUtil.getBytes(block));
        return stream;
    }

    /** Sends a request with an empty message. */
    public void call(Http2Headers headers) throws IOException, Http2Exception {
        write(DATA, END_STREAM, begin(headers), new byte[5]);
    }

    /** Skips to the next frame of a type. */
    public Frame next(int type) throws IOException {
        while (true) {
            int head = in.readInt();
            Frame frame = new Frame(head & 0xFF, in.readUnsignedByte(), in.readInt(), in.readNBytes(head >>> 8));
            if (frame.type() == type) {
                return frame;
            }
        }
    }

    /** Skips to the next headers of any call. */
    public Http2Headers nextHeaders() throws IOException, Http2Exception {
        Frame frame = next(HEADERS);
        return decoder.decodeHeaders(frame.stream(), Unpooled.wrappedBuffer(frame.payload()));
    }

    /** Skips to the next headers that end a call. */
    public Http2Headers trailers() throws IOException, Http2Exception {
        while (true) {
            Frame frame = next(HEADERS);
            Http2Headers headers = decoder.decodeHeaders(frame.stream(), Unpooled.wrappedBuffer(frame.payload()));
            if ((frame.flags() & END_STREAM) != 0) {
                return headers;
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
