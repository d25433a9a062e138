package dev.praetor.bench.load;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/** One bidirectional gRPC call on its own plaintext connection. Confined to one thread, except for {@link #close}. */
final class GrpcStream implements Closeable {

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;

    private static final int ACK = 1;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private static final short INITIAL_WINDOW_SIZE = 4;
    private static final int FIRST_WINDOW = 65_535;
    private static final int MAX_FRAME = 16_384;
    private static final int MESSAGE_HEADER = 5;

    private final Socket socket = new Socket();
    private final DataInputStream in;
    private final DataOutputStream out;
    private final Deque<ByteBuffer> unsent = new ArrayDeque<>();
    private byte[] received = new byte[0];
    private int initialWindow = FIRST_WINDOW;
    private int streamWindow = FIRST_WINDOW;
    private int connectionWindow = FIRST_WINDOW;

    GrpcStream(String source, InetSocketAddress server, String method, String token) throws IOException {
        socket.bind(new InetSocketAddress(source, 0));
        socket.setTcpNoDelay(true);
        socket.connect(server);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 2 * MAX_FRAME));
        out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        // The receive windows are so large that they never need an update.
        frame(
                SETTINGS,
                0,
                0,
                ByteBuffer.allocate(6)
                        .putShort(INITIAL_WINDOW_SIZE)
                        .putInt(Integer.MAX_VALUE)
                        .array());
        frame(
                WINDOW_UPDATE,
                0,
                0,
                ByteBuffer.allocate(4).putInt(Integer.MAX_VALUE - FIRST_WINDOW).array());
        frame(
                HEADERS,
                END_HEADERS,
                1,
                Protobuf.concat(
                        header(":method", "POST"),
                        header(":scheme", "http"),
                        header(":path", method),
                        header(":authority", "bench"),
                        header("content-type", "application/grpc"),
                        header("x-consul-token", token),
                        header("te", "trailers")));
    }

    /** Encodes a header as an HPACK literal. The name and value must be shorter than 127 bytes. */
    private static byte[] header(String name, String value) {
        return ("\0" + (char) name.length() + name + (char) value.length() + value).getBytes(StandardCharsets.US_ASCII);
    }

    /** Queues a message, which {@link #receive} sends as flow control allows. */
    void send(byte[] message) {
        unsent.add(ByteBuffer.allocate(MESSAGE_HEADER + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .flip());
    }

    /** Blocks until the next message arrives. Throws if the call ends. */
    byte[] receive() throws IOException {
        while (true) {
            flush();
            if (received.length >= MESSAGE_HEADER) {
                int end = MESSAGE_HEADER + ByteBuffer.wrap(received).getInt(1);
                if (received.length >= end) {
                    byte[] message = Arrays.copyOfRange(received, MESSAGE_HEADER, end);
                    received = Arrays.copyOfRange(received, end, received.length);
                    return message;
                }
            }
            readFrame();
        }
    }

    private void flush() throws IOException {
        while (!unsent.isEmpty() && streamWindow > 0 && connectionWindow > 0) {
            ByteBuffer next = unsent.getFirst();
            byte[] part =
                    new byte[Math.min(Math.min(next.remaining(), MAX_FRAME), Math.min(streamWindow, connectionWindow))];
            next.get(part);
            frame(DATA, 0, 1, part);
            streamWindow -= part.length;
            connectionWindow -= part.length;
            if (!next.hasRemaining()) {
                unsent.removeFirst();
            }
        }
        out.flush();
    }

    private void readFrame() throws IOException {
        int head = in.readInt();
        int flags = in.readByte();
        int stream = in.readInt();
        byte[] payload = in.readNBytes(head >>> Byte.SIZE);
        int type = head & 0xFF;
        if (type == RST_STREAM || type == GOAWAY || (type == HEADERS && (flags & END_STREAM) != 0)) {
            throw new IOException("the server ended the call with a frame of type " + type);
        }
        if (type == DATA) {
            received = Protobuf.concat(received, payload);
        } else if (type == WINDOW_UPDATE && stream == 0) {
            connectionWindow += ByteBuffer.wrap(payload).getInt();
        } else if (type == WINDOW_UPDATE) {
            streamWindow += ByteBuffer.wrap(payload).getInt();
        } else if (type == PING && (flags & ACK) == 0) {
            frame(PING, ACK, 0, payload);
        } else if (type == SETTINGS && (flags & ACK) == 0) {
            applySettings(ByteBuffer.wrap(payload));
            frame(SETTINGS, ACK, 0, new byte[0]);
        }
    }

    private void applySettings(ByteBuffer settings) {
        while (settings.hasRemaining()) {
            short id = settings.getShort();
            int value = settings.getInt();
            if (id == INITIAL_WINDOW_SIZE) {
                streamWindow += value - initialWindow;
                initialWindow = value;
            }
        }
    }

    private void frame(int type, int flags, int stream, byte[] payload) throws IOException {
        out.writeInt(payload.length << Byte.SIZE | type);
        out.writeByte(flags);
        out.writeInt(stream);
        out.write(payload);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
