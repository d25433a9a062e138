package dev.praetor.bench.load;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A minimal gRPC client that subscribes to a service on many streams of one server port connection, as a client agent
 * does, and counts the events. The constructor opens the streams; a background thread reads until the client is closed.
 */
public final class StreamClient implements Closeable {

    private static final byte GRPC = 8;
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;

    private static final int ACK = 1;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    /** Large enough that no scenario needs a window update. */
    private static final int WINDOW = Integer.MAX_VALUE;

    private static final int DEFAULT_WINDOW = 65_535;
    private static final int INITIAL_WINDOW_SIZE = 4;

    private final Socket socket = new Socket();
    private final DataOutputStream out;
    private final Events[] streams;
    private final LongAdder events;
    private volatile @Nullable String failure;

    /** Tracks message boundaries on a stream. Each message has a five-byte header. Confined to the reader thread. */
    private static final class Events {
        private static final int HEADER_BYTES = 5;

        private int headerBytesRead;
        private int remaining;

        /** Consumes a chunk of the stream and returns the number of messages it completes. */
        int read(byte[] chunk) {
            int ended = 0;
            int offset = 0;
            while (offset < chunk.length) {
                if (headerBytesRead < HEADER_BYTES) {
                    remaining = headerBytesRead == 0 ? 0 : remaining << Byte.SIZE | chunk[offset] & 0xFF;
                    headerBytesRead++;
                    offset++;
                } else {
                    int consumed = Math.min(remaining, chunk.length - offset);
                    remaining -= consumed;
                    offset += consumed;
                }
                if (headerBytesRead == HEADER_BYTES && remaining == 0) {
                    headerBytesRead = 0;
                    ended++;
                }
            }
            return ended;
        }
    }

    /**
     * Opens the streams.
     *
     * @param count the number of streams
     * @param events incremented for each event on any stream
     */
    public StreamClient(InetSocketAddress server, String service, int count, LongAdder events) throws IOException {
        this.events = events;
        streams = new Events[count];
        socket.setTcpNoDelay(true);
        socket.connect(server);
        out = new DataOutputStream(socket.getOutputStream());
        ByteArrayOutputStream start = new ByteArrayOutputStream();
        DataOutputStream frames = new DataOutputStream(start);
        frames.write(GRPC);
        frames.write(PREFACE);
        writeFrameHeader(frames, SETTINGS, 0, 0, 6);
        frames.writeShort(INITIAL_WINDOW_SIZE);
        frames.writeInt(WINDOW);
        writeFrameHeader(frames, WINDOW_UPDATE, 0, 0, Integer.BYTES);
        frames.writeInt(WINDOW - DEFAULT_WINDOW);
        byte[] headers = headers();
        byte[] request = request(service);
        for (int stream = 0; stream < count; stream++) {
            streams[stream] = new Events();
            writeFrameHeader(frames, HEADERS, END_HEADERS, 2 * stream + 1, headers.length);
            frames.write(headers);
            writeFrameHeader(frames, DATA, END_STREAM, 2 * stream + 1, request.length);
            frames.write(request);
        }
        out.write(start.toByteArray());
        Thread.ofVirtual().name("streams").start(this::read);
    }

    private static void writeFrameHeader(DataOutputStream to, int type, int flags, int stream, int length)
            throws IOException {
        to.writeInt(length << Byte.SIZE | type);
        to.writeByte(flags);
        to.writeInt(stream);
    }

    /** Encodes the headers as HPACK literals without indexing. */
    private static byte[] headers() throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (String text : new String[] {
            ":method", "POST", ":scheme", "http", ":path", "/subscribe.StateChangeSubscription/Subscribe",
            ":authority", "bench", "content-type", "application/grpc", "te", "trailers"
        }) {
            if (text.startsWith(":") || text.equals("content-type") || text.equals("te")) {
                block.write(0);
            }
            block.write(text.length());
            block.write(text.getBytes(StandardCharsets.US_ASCII));
        }
        return block.toByteArray();
    }

    /** Encodes the request for a service's instances (wire-grpc.md section 5), including the message header. */
    private static byte[] request(String service) throws IOException {
        byte[] subject = Protobuf.field(10, Protobuf.field(1, service));
        byte[] topicAndDatacenter = {1 << 3, 1, 5 << 3 | 2, 3, 'd', 'c', '1'};
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        message.write(0);
        new DataOutputStream(message).writeInt(topicAndDatacenter.length + subject.length);
        message.write(topicAndDatacenter);
        message.write(subject);
        return message.toByteArray();
    }

    private void read() {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 1 << 16))) {
            while (true) {
                int head = in.readInt();
                int flags = in.readByte();
                int stream = in.readInt();
                handleFrame(head & 0xFF, flags, stream, in.readNBytes(head >>> Byte.SIZE));
            }
        } catch (IOException ended) {
            failure = failure == null ? "the connection closed: " + ended.getMessage() : failure;
        }
    }

    private void handleFrame(int type, int flags, int stream, byte[] payload) throws IOException {
        switch (type) {
            case DATA -> events.add(streams[stream / 2].read(payload));
            case HEADERS -> failure = (flags & END_STREAM) == 0 ? failure : "a stream ended";
            case GOAWAY -> failure = "the server sent GOAWAY";
            case SETTINGS, PING -> {
                if ((flags & ACK) == 0) {
                    byte[] echo = type == PING ? payload : new byte[0];
                    writeFrameHeader(out, type, ACK, 0, echo.length);
                    out.write(echo);
                }
            }
            default -> {}
        }
    }

    /** Returns the reason the client stopped, or {@code null} while it is running. */
    public @Nullable String failure() {
        return failure;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
