package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.time.SleepingTimers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** Checks through a SOCKS proxy (RFC 1928). The HTTP check tests cover HTTP proxies. */
class ProxyDialerTest {

    private final Queue<String> seen = new ConcurrentLinkedQueue<>();

    private void serve(ServerSocket proxy, int outcome) {
        try (Socket client = proxy.accept()) {
            InputStream in = client.getInputStream();
            OutputStream out = client.getOutputStream();
            byte[] greeting = in.readNBytes(2);
            in.readNBytes(greeting[1]);
            out.write(new byte[] {5, (byte) (greeting[1] == 2 ? 2 : 0)});
            if (greeting[1] == 2) {
                in.read();
                seen.add(text(in) + ":" + text(in));
                out.write(new byte[] {1, 0});
            }
            in.readNBytes(4);
            seen.add(text(in) + ":" + (in.read() << 8 | in.read()));
            out.write(new byte[] {5, (byte) outcome, 0, 1, 127, 0, 0, 1, 0, 0});
            while (outcome == 0 && in.read() != '\n') {
                // the first line of the request
            }
            out.write("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nfine".getBytes(StandardCharsets.US_ASCII));
        } catch (IOException closed) {
            // the test has ended
        }
    }

    private static String text(InputStream in) throws IOException {
        return new String(in.readNBytes(in.read()), StandardCharsets.US_ASCII);
    }

    private CheckResult probe(int outcome, String user) throws IOException {
        try (ServerSocket proxy = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
                SleepingTimers timers = new SleepingTimers("test-timers")) {
            Thread.ofVirtual().start(() -> serve(proxy, outcome));
            ProxySettings proxies =
                    ProxySettings.of(Map.of("HTTP_PROXY", "socks5://" + user + "127.0.0.1:" + proxy.getLocalPort()));
            String fields = "\"Interval\":\"1s\",\"HTTP\":\"http://web.example:8080/\"";
            return new HttpProber(Definitions.of(fields).type(), 4096, timers, new Dialer(Dialer.PLAIN.tls(), proxies))
                    .probe();
        }
    }

    @Test
    void letsTheProxyResolveTheHostname() throws IOException {
        assertThat(probe(0, "").output()).endsWith("200 OK Output: fine");
        assertThat(seen).containsExactly("web.example:8080");
    }

    @Test
    void sendsUsernameAndPassword() throws IOException {
        assertThat(probe(0, "joe:secret@").output()).endsWith("200 OK Output: fine");
        assertThat(seen).containsExactly("joe:secret", "web.example:8080");
    }

    @Test
    void reportsAProxyRejection() throws IOException {
        assertThat(probe(5, "").output()).endsWith("->web.example:8080: connection refused");
    }
}
