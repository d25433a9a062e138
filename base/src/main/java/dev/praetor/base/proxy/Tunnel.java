package dev.praetor.base.proxy;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Opens a tunnel to a host through a proxy. It is needed for {@code https} URLs and for SOCKS proxies; other requests
 * go to the proxy with an absolute URL. Stateless.
 */
public final class Tunnel {

    /** The maximum size of the proxy's response in bytes. */
    private static final int MAX_ANSWER = 64 * 1024;

    private Tunnel() {}

    /** Whether requests need a tunnel through this proxy. */
    public static boolean isNeeded(ProxyAddress proxy, boolean secure) {
        return secure || proxy.scheme().equals("socks5");
    }

    /**
     * Opens the tunnel on a connection to the proxy. Afterwards the streams lead to the host.
     *
     * @param host a name or IP address, without brackets
     * @throws ProxyException with the proxy's reason for rejecting the request
     * @throws IOException if the connection fails
     */
    public static void open(ProxyAddress proxy, String host, int port, InputStream in, OutputStream out)
            throws IOException {
        if (proxy.scheme().equals("socks5")) {
            Socks5.open(proxy, host, port, in, out);
            return;
        }
        String authority = (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
        StringBuilder request = new StringBuilder("CONNECT ").append(authority).append(" HTTP/1.1\r\nHost: ");
        request.append(authority).append("\r\nUser-Agent: praetor\r\n");
        if (!proxy.authorization().isEmpty()) {
            request.append("Proxy-Authorization: ")
                    .append(proxy.authorization())
                    .append("\r\n");
        }
        out.write(request.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
        out.flush();
        String[] status = statusLine(in).split(" ", 3);
        if (status.length < 2 || !status[0].startsWith("HTTP/")) {
            throw new ProxyException("malformed HTTP response from the proxy " + proxy);
        }
        if (!status[1].equals("200")) {
            throw new ProxyException(status.length < 3 || status[2].isEmpty() ? status[1] : status[2]);
        }
    }

    /** Reads the response exactly up to its final empty line, because later bytes come from the host. */
    private static String statusLine(InputStream in) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        int lineLength = 0;
        while (true) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("unexpected EOF");
            }
            answer.write(next);
            if (answer.size() > MAX_ANSWER) {
                throw new ProxyException("the proxy's answer is longer than " + MAX_ANSWER + " bytes");
            }
            if (next == '\n') {
                if (lineLength == 0) {
                    return answer.toString(StandardCharsets.UTF_8)
                            .lines()
                            .findFirst()
                            .orElse("");
                }
                lineLength = 0;
            } else if (next != '\r') {
                lineLength++;
            }
        }
    }
}
