package dev.praetor.interop.fault.cluster;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one server over TCP or a Unix socket, opened lazily and reused until it fails. A call that times out
 * closes the connection. Owned by one thread.
 */
public final class HttpConnection implements AutoCloseable {

    private final SocketAddress address;
    private final String datacenter;
    private final Duration limit;
    private final ScheduledExecutorService timers;
    private final ByteBuffer input = ByteBuffer.allocate(64 * 1024).limit(0);
    private @Nullable SocketChannel channel;

    /**
     * @param datacenter the target datacenter of all requests, or empty for the server's own
     * @param timers closes connections on timeout
     */
    HttpConnection(SocketAddress address, String datacenter, Duration limit, ScheduledExecutorService timers) {
        this.address = address;
        this.datacenter = datacenter;
        this.limit = limit;
        this.timers = timers;
    }

    public HttpResponse get(String path) throws IOException {
        return call("GET", path, "");
    }

    public HttpResponse put(String path, String body) throws IOException {
        return call("PUT", path, body);
    }

    public HttpResponse post(String path, String body) throws IOException {
        return call("POST", path, body);
    }

    public HttpResponse delete(String path) throws IOException {
        return call("DELETE", path, "");
    }

    /** Sends a GET with extra header lines, and passes each chunk of the response to the receiver as it arrives. */
    public HttpResponse stream(String path, String headers, Consumer<String> chunks) throws IOException {
        return call("GET", path, headers, "", chunks);
    }

    private HttpResponse call(String method, String path, String body) throws IOException {
        return call(method, path, "", body, _ -> {});
    }

    /**
     * Sends a request and waits for the response.
     *
     * @throws NotSentException if the request was not sent
     * @throws IOException if no response arrived; the request may have taken effect, or still may
     */
    private HttpResponse call(String method, String path, String headers, String body, Consumer<String> chunks)
            throws IOException {
        SocketChannel socket = connect();
        byte[] content = body.getBytes(StandardCharsets.UTF_8);
        String target = datacenter.isEmpty() ? path : path + (path.contains("?") ? "&dc=" : "?dc=") + datacenter;
        String head = method + " " + target + " HTTP/1.1\r\nHost: fault\r\n" + headers + "Content-Length: "
                + content.length + "\r\n\r\n";
        ByteBuffer request = ByteBuffer.allocate(head.length() + content.length)
                .put(head.getBytes(StandardCharsets.US_ASCII))
                .put(content)
                .flip();
        ScheduledFuture<?> timeoutTask =
                timers.schedule(() -> closeQuietly(socket), limit.toNanos(), TimeUnit.NANOSECONDS);
        try {
            while (request.hasRemaining()) {
                socket.write(request);
            }
            return readResponse(socket, chunks);
        } catch (IOException | RuntimeException failure) {
            close();
            throw failure;
        } finally {
            timeoutTask.cancel(false);
        }
    }

    private SocketChannel connect() throws NotSentException {
        SocketChannel socket = channel;
        if (socket != null && socket.isOpen()) {
            return socket;
        }
        try {
            SocketChannel created = address instanceof UnixDomainSocketAddress
                    ? SocketChannel.open(StandardProtocolFamily.UNIX)
                    : SocketChannel.open();
            ScheduledFuture<?> timeoutTask =
                    timers.schedule(() -> closeQuietly(created), limit.toNanos(), TimeUnit.NANOSECONDS);
            try {
                created.connect(address);
            } catch (IOException refused) {
                closeQuietly(created);
                throw refused;
            } finally {
                timeoutTask.cancel(false);
            }
            input.clear().limit(0);
            channel = created;
            return created;
        } catch (IOException failure) {
            throw new NotSentException(failure);
        }
    }

    private HttpResponse readResponse(SocketChannel socket, Consumer<String> chunks) throws IOException {
        String statusLine = readLine(socket);
        if (!statusLine.startsWith("HTTP/1.1 ")) {
            throw new IOException("invalid status line: " + statusLine);
        }
        int status = Integer.parseInt(statusLine.substring(9, 12));
        Map<String, String> headers = new HashMap<>();
        for (String line = readLine(socket); !line.isEmpty(); line = readLine(socket)) {
            String[] header = line.split(":", 2);
            headers.put(header[0].toLowerCase(Locale.ROOT), header[1].strip());
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        if (!headers.containsKey("transfer-encoding")) {
            read(socket, Long.parseLong(headers.getOrDefault("content-length", "0")), body);
            return new HttpResponse(status, headers, body.toString(StandardCharsets.UTF_8));
        }
        long size = Long.parseLong(readLine(socket).trim(), 16);
        while (size > 0) {
            ByteArrayOutputStream chunk = new ByteArrayOutputStream();
            read(socket, size, chunk);
            chunks.accept(chunk.toString(StandardCharsets.UTF_8));
            chunk.writeTo(body);
            readLine(socket);
            size = Long.parseLong(readLine(socket).trim(), 16);
        }
        readLine(socket);
        return new HttpResponse(status, headers, body.toString(StandardCharsets.UTF_8));
    }

    private String readLine(SocketChannel socket) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (true) {
            byte next = nextByte(socket);
            if (next == '\n') {
                return line.toString(StandardCharsets.ISO_8859_1).strip();
            }
            line.write(next);
        }
    }

    private void read(SocketChannel socket, long count, ByteArrayOutputStream to) throws IOException {
        for (long left = count; left > 0; left--) {
            to.write(nextByte(socket));
        }
    }

    private byte nextByte(SocketChannel socket) throws IOException {
        if (!input.hasRemaining()) {
            input.clear();
            int count = socket.read(input);
            input.flip();
            if (count <= 0) {
                throw new EOFException("the server closed the connection");
            }
        }
        return input.get();
    }

    private static void closeQuietly(SocketChannel socket) {
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // The connection is being discarded anyway.
        }
    }

    @Override
    public void close() {
        SocketChannel socket = channel;
        if (socket != null) {
            closeQuietly(socket);
            channel = null;
        }
    }
}
