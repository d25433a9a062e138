package dev.praetor.bench.load;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * A web server that responds to every request with 200. Closing it looks like a crash from the outside: its port rejects
 * connections, and nothing deregisters it. Thread-safe.
 */
public final class WebInstance implements Closeable {

    private static final byte[] OK =
            "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final ServerSocket listener = new ServerSocket();

    /** Starts listening. Port 0 selects a free port. */
    public WebInstance(InetSocketAddress address) throws IOException {
        listener.bind(address);
        Thread.ofVirtual().name("web-instance").start(this::accept);
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
    }

    /** Returns the request that registers this instance with an agent, with an HTTP check. */
    public byte[] registration(String service, String id, Duration interval) {
        return Requests.put("/v1/agent/service/register", """
            {"Name": "%s", "ID": "%s", "Address": "%3$s", "Port": %4$s,
             "Check": {"HTTP": "http://%3$s:%4$s/", "Interval": "%5$sms"}}
            """.formatted(
                service, id, listener.getInetAddress().getHostAddress(), listener.getLocalPort(), interval.toMillis()));
    }

    private void accept() {
        try {
            while (true) {
                Socket connection = listener.accept();
                Thread.ofVirtual().name("web-instance").start(() -> serve(connection));
            }
        } catch (IOException closed) {
            // The instance has stopped.
        }
    }

    private static void serve(Socket connection) {
        try (connection) {
            BufferedReader request =
                    new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.ISO_8859_1));
            String line;
            do {
                line = request.readLine();
            } while (line != null && !line.isEmpty());
            connection.getOutputStream().write(OK);
        } catch (IOException disconnected) {
            // The caller sees the failure.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
