package dev.praetor.client.http;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A fake agent on a free loopback port. It hands each request to the test, which can send a valid, invalid or partial
 * response, or none.
 */
public final class ScriptedServer implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 60;

    private final int port;
    private volatile ServerSocket server;
    private final BlockingQueue<ReceivedRequest> requests = new LinkedBlockingQueue<>();
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    public ScriptedServer() {
        server = listen(0);
        port = server.getLocalPort();
    }

    private ServerSocket listen(int requestedPort) {
        try {
            ServerSocket socket = new ServerSocket(requestedPort, 50, InetAddress.getLoopbackAddress());
            startThread(() -> accept(socket));
            return socket;
        } catch (IOException noPort) {
            throw new UncheckedIOException(noPort);
        }
    }

    /** Listens on the same port again after {@link #close}. */
    public void restart() {
        server = listen(port);
    }

    private static void startThread(Runnable task) {
        Thread thread = new Thread(task, "scripted");
        thread.setDaemon(true);
        thread.start();
    }

    public String url() {
        return "http://127.0.0.1:" + port;
    }

    /** Waits for the next request on any connection. */
    public ReceivedRequest next() throws InterruptedException {
        ReceivedRequest next = requests.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("timed out waiting for a request");
        }
        return next;
    }

    /** Returns whether a request is queued. */
    public boolean hasRequest() {
        return !requests.isEmpty();
    }

    private void accept(ServerSocket socket) {
        try {
            while (true) {
                Socket connection = socket.accept();
                connections.add(connection);
                if (socket.isClosed()) {
                    // The connection raced with close(), which may have missed it.
                    connection.close();
                }
                startThread(() -> serve(connection));
            }
        } catch (IOException closed) {
            // Stop accepting until restarted.
        }
    }

    private void serve(Socket connection) {
        CountDownLatch closed = new CountDownLatch(1);
        try {
            InputStream in = new BufferedInputStream(connection.getInputStream());
            for (String first = readLine(in); !first.isEmpty(); first = readLine(in)) {
                Map<String, String> headers = new HashMap<>();
                for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
                    String[] header = line.split(": ", 2);
                    headers.put(header[0].toLowerCase(Locale.ROOT), header[1]);
                }
                byte[] body = in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
                String[] parts = first.split(" ", 3);
                requests.add(new ReceivedRequest(
                        parts[0], parts[1], headers, new String(body, StandardCharsets.UTF_8), connection, closed));
            }
        } catch (IOException disconnected) {
            // Signaled by the latch below.
        }
        closed.countDown();
    }

    private static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** A request that is waiting for the test to respond. */
    public record ReceivedRequest(
            String method,
            String target,
            Map<String, String> headers,
            String body,
            Socket connection,
            CountDownLatch closed) {

        /** Responds with an agent's query headers. */
        public void respond(int status, long index, String text) {
            respond(status, "X-Consul-Index: " + index + "\r\nX-Consul-KnownLeader: true\r\n", text);
        }

        public void respond(int status, String headers, String text) {
            int length = text.getBytes(StandardCharsets.UTF_8).length;
            send("HTTP/1.1 " + status + " Status\r\n" + headers + "Content-Length: " + length + "\r\n\r\n" + text);
        }

        /** Sends raw bytes. */
        public void send(String raw) {
            try {
                connection.getOutputStream().write(raw.getBytes(StandardCharsets.UTF_8));
            } catch (IOException disconnected) {
                throw new UncheckedIOException(disconnected);
            }
        }

        public void disconnect() {
            try {
                connection.close();
            } catch (IOException disconnected) {
                throw new UncheckedIOException(disconnected);
            }
        }

        /** Waits until the client has closed the connection. */
        public void awaitClosed() throws InterruptedException {
            if (!closed.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("the connection of " + target + " stays open");
            }
        }
    }

    /** Stops listening and closes all connections. */
    @Override
    public void close() {
        try {
            server.close();
            for (Socket connection : connections) {
                connection.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
