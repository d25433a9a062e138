package dev.praetor.check;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ServerSocketFactory;

/** A loopback server that acknowledges pings and sends the same frames for each request. */
final class FakeHttp2Server implements AutoCloseable {

    private static final int PREFACE_LENGTH = 24;

    private final ServerSocket socket;
    private final byte[] response;

    /** The payloads of the requests' data frames. */
    final BlockingQueue<String> bodies = new LinkedBlockingQueue<>();

    FakeHttp2Server(ServerSocketFactory factory, byte[] response) throws IOException {
        this.socket = factory.createServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        this.response = response;
        Thread.ofVirtual().start(this::serve);
    }

    /** A frame of stream 1. */
    static byte[] frame(int type, int flags, byte[] payload) {
        return frame(type, flags, 1, payload);
    }

    static byte[] frame(int type, int flags, int stream, byte[] payload) {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        frame.writeBytes(
                new byte[] {0, (byte) (payload.length >> 8), (byte) payload.length, (byte) type, (byte) flags});
        frame.writeBytes(new byte[] {0, 0, 0, (byte) stream});
        frame.writeBytes(payload);
        return frame.toByteArray();
    }

    /** Encodes a header block from alternating names and values. */
    static byte[] headers(String... strings) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (int at = 0; at < strings.length; at++) {
            if (at % 2 == 0) {
                block.write(0);
            }
            block.write(strings[at].length());
            block.writeBytes(strings[at].getBytes(StandardCharsets.US_ASCII));
        }
        return block.toByteArray();
    }

    String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    private void serve() {
        while (true) {
            try {
                Socket client = socket.accept();
                Thread.ofVirtual().start(() -> respond(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void respond(Socket client) {
        try (client) {
            respond(client.getInputStream(), client.getOutputStream());
        } catch (IOException ignored) {
            // the client disconnected
        }
    }

    /** Serves one connection until it ends. */
    void respond(InputStream in, OutputStream out) {
        try {
            in.readNBytes(PREFACE_LENGTH);
            out.write(frame(4, 0, 0, new byte[] {0, 3, 0, 0, 0, 100}));
            while (true) {
                byte[] header = in.readNBytes(9);
                if (header.length < 9) {
                    return;
                }
                byte[] payload = in.readNBytes((header[1] & 0xff) << 8 | header[2] & 0xff);
                if (header[3] == 6 && header[4] == 0) {
                    out.write(frame(6, 1, 0, payload));
                } else if (header[3] == 0) {
                    bodies.add(new String(payload, StandardCharsets.ISO_8859_1));
                    out.write(response);
                }
            }
        } catch (IOException ignored) {
            // the client disconnected
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
