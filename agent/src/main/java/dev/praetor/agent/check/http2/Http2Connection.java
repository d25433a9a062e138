package dev.praetor.agent.check.http2;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An HTTP/2 client connection (RFC 9113) for a single ping or request. Methods block; close the socket to abort them.
 * The protocol's initial frame and window sizes are never raised, which bounds the response. Not thread-safe.
 */
public final class Http2Connection {

    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    /** The maximum frame payload. A header block or response body may be four times this size. */
    private static final int MAX_FRAME = 16_384;

    private static final int MAX_RESPONSE = 4 * MAX_FRAME;
    private static final int HEADER = 9;
    private static final int STREAM = 1;

    private final InputStream in;
    private final OutputStream out;
    private final HeaderBlocks blocks = new HeaderBlocks();
    private boolean ready;

    public Http2Connection(InputStream in, OutputStream out) {
        this.in = in;
        this.out = out;
    }

    /** Returns whether the server has confirmed that it supports HTTP/2. */
    public boolean isReady() {
        return ready;
    }

    /** Sends a ping and waits for the acknowledgment. */
    public void ping() throws IOException {
        byte[] mark = "praetor!".getBytes(StandardCharsets.US_ASCII);
        ByteArrayOutputStream message = greeting();
        write(message, new Frame(Frame.PING, 0, 0, mark));
        send(message);
        Frame frame = next();
        while (frame.type() != Frame.PING || !Arrays.equals(frame.payload(), mark)) {
            frame = next();
        }
    }

    /** Sends a request and waits for the complete response. */
    public Http2Response ask(List<Header> headers, byte[] body) throws IOException {
        ByteArrayOutputStream message = greeting();
        write(message, new Frame(Frame.HEADERS, Frame.END_OF_HEADERS, STREAM, HeaderBlocks.encode(headers)));
        write(message, new Frame(Frame.DATA, Frame.END_OF_STREAM, STREAM, body));
        send(message);
        List<Header> responseHeaders = new ArrayList<>();
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        while (true) {
            Frame frame = next();
            if (frame.type() == Frame.HEADERS) {
                responseHeaders.addAll(blocks.decode(headerBlock(frame)));
            } else if (frame.type() == Frame.DATA) {
                append(content, unpadded(frame, 0));
            } else if (frame.type() == Frame.RESET) {
                throw new IOException("stream terminated by RST_STREAM with error code: " + number(frame.payload(), 0));
            }
            if (frame.type() <= Frame.HEADERS && frame.has(Frame.END_OF_STREAM)) {
                return new Http2Response(responseHeaders, content.toByteArray());
            }
        }
    }

    private static ByteArrayOutputStream greeting() {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        message.writeBytes(PREFACE);
        write(message, new Frame(Frame.SETTINGS, 0, 0, new byte[0]));
        return message;
    }

    private static void write(ByteArrayOutputStream message, Frame frame) {
        int length = frame.payload().length;
        message.write(length >> 16);
        message.write(length >> 8);
        message.write(length);
        message.write(frame.type());
        message.write(frame.flags());
        for (int shift = 24; shift >= 0; shift -= 8) {
            message.write(frame.stream() >> shift);
        }
        message.writeBytes(frame.payload());
    }

    private void send(ByteArrayOutputStream message) throws IOException {
        message.writeTo(out);
        out.flush();
    }

    /** Returns the next frame, after handling connection control frames. */
    private Frame next() throws IOException {
        while (true) {
            Frame frame = read();
            boolean asks = frame.type() == Frame.SETTINGS || frame.type() == Frame.PING;
            if (asks && !frame.has(Frame.ACKNOWLEDGED)) {
                ready = true;
                ByteArrayOutputStream ack = new ByteArrayOutputStream();
                byte[] payload = frame.type() == Frame.PING ? frame.payload() : new byte[0];
                write(ack, new Frame(frame.type(), Frame.ACKNOWLEDGED, 0, payload));
                send(ack);
            } else if (frame.type() == Frame.GO_AWAY && number(frame.payload(), 4) != 0) {
                throw new IOException(
                        "http2: server sent GOAWAY and closed the connection; ErrCode=" + number(frame.payload(), 4));
            } else if (frame.type() != Frame.SETTINGS && frame.type() != Frame.GO_AWAY) {
                return frame;
            }
        }
    }

    private Frame read() throws IOException {
        byte[] header = in.readNBytes(HEADER);
        if (header.length < HEADER) {
            throw new EOFException(header.length == 0 ? "EOF" : "unexpected EOF");
        }
        int length = number(header, 0) >>> 8;
        if (length > MAX_FRAME) {
            boolean old = new String(header, StandardCharsets.ISO_8859_1).startsWith("HTTP/1.");
            throw new IOException("http2: failed reading the frame payload: http2: frame too large"
                    + (old ? ", note that the frame header looked like an HTTP/1.1 header" : ""));
        }
        byte[] payload = in.readNBytes(length);
        if (payload.length < length) {
            throw new EOFException("unexpected EOF");
        }
        return new Frame(header[3], header[4], number(header, 5) & Integer.MAX_VALUE, payload);
    }

    private static int number(byte[] bytes, int from) throws IOException {
        if (bytes.length < from + 4) {
            throw new IOException("connection error: FRAME_SIZE_ERROR");
        }
        return (bytes[from] & 0xff) << 24
                | (bytes[from + 1] & 0xff) << 16
                | (bytes[from + 2] & 0xff) << 8
                | bytes[from + 3] & 0xff;
    }

    /** Reads a complete header block, including CONTINUATION frames. */
    private byte[] headerBlock(Frame first) throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        append(block, unpadded(first, first.has(Frame.PRIORITY) ? 5 : 0));
        Frame frame = first;
        while (!frame.has(Frame.END_OF_HEADERS)) {
            frame = read();
            if (frame.type() != Frame.CONTINUATION) {
                throw new IOException("connection error: PROTOCOL_ERROR");
            }
            append(block, frame.payload());
        }
        return block.toByteArray();
    }

    private static void append(ByteArrayOutputStream all, byte[] part) throws IOException {
        if (all.size() + part.length > MAX_RESPONSE) {
            throw new IOException("the response exceeds " + MAX_RESPONSE + " bytes");
        }
        all.writeBytes(part);
    }

    /** Returns the payload without padding and leading fields. */
    private static byte[] unpadded(Frame frame, int skipped) throws IOException {
        byte[] payload = frame.payload();
        boolean padded = frame.has(Frame.PADDED);
        int begin = skipped + (padded ? 1 : 0);
        int end = payload.length - (padded && payload.length > 0 ? payload[0] & 0xff : 0);
        if (begin > end) {
            throw new IOException("connection error: PROTOCOL_ERROR");
        }
        return Arrays.copyOfRange(payload, begin, end);
    }
}
