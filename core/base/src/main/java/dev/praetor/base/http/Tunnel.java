package dev.praetor.base.http;

import dev.praetor.base.proxy.ProxyAddress;
import dev.praetor.base.proxy.ProxyException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Opens a tunnel to a host through a proxy. It is needed for {@code https} URLs and for SOCKS proxies; other requests
 * go to the proxy with an absolute URL. Stateless.
 */
final class Tunnel {

    /** The maximum size of the proxy's response in bytes. */
    private static final int MAX_RESPONSE_BYTES = 64 * 1024;

    private static final ResponseLimits LIMITS =
            new ResponseLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, MAX_RESPONSE_BYTES);

    private Tunnel() {}

    /** Whether requests need a tunnel through this proxy. */
    static boolean isNeeded(ProxyAddress proxy, boolean secure) {
        return secure || proxy.scheme().equals("socks5");
    }

    /**
     * Opens the tunnel on a connection to the proxy. Afterwards the streams lead to the host.
     *
     * @param host a name or IP address, without brackets
     * @throws ProxyException with the proxy's reason for rejecting the request
     * @throws IOException if the connection fails
     */
    static void open(ProxyAddress proxy, String host, int port, InputStream in, OutputStream out) throws IOException {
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
        ResponseHead head = readHead(proxy, in);
        if (head.code() != 200) {
            throw new ProxyException(head.reason().isEmpty() ? head.status() : head.reason());
        }
    }

    /** Reads without a buffer, because the bytes after the response come from the host. */
    private static ResponseHead readHead(ProxyAddress proxy, InputStream in) throws IOException {
        try {
            return new ResponseReader(in, LIMITS).readHead();
        } catch (EOFException closed) {
            throw new IOException("unexpected EOF", closed);
        } catch (BadResponseException invalid) {
            throw new ProxyException(
                    invalid.problem() == BadResponseException.Problem.HEAD_TOO_LARGE
                            ? "the proxy's response is longer than " + MAX_RESPONSE_BYTES + " bytes"
                            : "malformed HTTP response from the proxy " + proxy);
        }
    }
}
