package dev.praetor.base.proxy;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * The SOCKS5 handshake (RFC 1928), with username and password authentication (RFC 1929). The proxy resolves the host.
 * Stateless.
 */
final class Socks5 {

    private static final int VERSION = 5;
    private static final int WITHOUT_PASSWORD = 0;
    private static final int WITH_PASSWORD = 2;
    private static final int CONNECT = 1;
    private static final int IPV4 = 1;
    private static final int NAME = 3;
    private static final int IPV6 = 4;
    private static final int MAX_TEXT_LENGTH = 255;

    private static final String[] REPLY_ERRORS = {
        "",
        "general SOCKS server failure",
        "connection not allowed by ruleset",
        "network unreachable",
        "host unreachable",
        "connection refused",
        "TTL expired",
        "command not supported",
        "address type not supported",
    };

    private Socks5() {}

    /** Performs the handshake on a connection to the proxy. Afterwards the streams lead to the host. */
    static void open(ProxyAddress proxy, String host, int port, InputStream in, OutputStream out) throws IOException {
        String ends = proxy.host() + ":" + proxy.port() + "->" + host + ":" + port;
        greet(proxy, ends, in, out);
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        request.write(VERSION);
        request.write(CONNECT);
        request.write(0);
        request.write(NAME);
        write(request, "host name", host);
        request.write(port >> 8);
        request.write(port);
        out.write(request.toByteArray());
        out.flush();
        byte[] response = response(in, 4);
        int code = response[1] & 0xff;
        if (code != 0) {
            throw connectError(ends, code < REPLY_ERRORS.length ? REPLY_ERRORS[code] : "unknown code: " + code);
        }
        int addressLength = switch (response[3]) {
            case IPV4 -> 4;
            case IPV6 -> 16;
            default -> response(in, 1)[0] & 0xff;
        };
        response(in, addressLength + 2);
    }

    /** Negotiates the authentication method and sends the credentials if required. */
    private static void greet(ProxyAddress proxy, String ends, InputStream in, OutputStream out) throws IOException {
        boolean named = !proxy.credentials().isEmpty();
        out.write(
                named
                        ? new byte[] {VERSION, 2, WITHOUT_PASSWORD, WITH_PASSWORD}
                        : new byte[] {VERSION, 1, WITHOUT_PASSWORD});
        out.flush();
        int method = response(in, 2)[1];
        if (method == WITH_PASSWORD && named) {
            logIn(proxy, ends, in, out);
        } else if (method != WITHOUT_PASSWORD) {
            throw connectError(ends, "no acceptable authentication methods");
        }
    }

    private static void logIn(ProxyAddress proxy, String ends, InputStream in, OutputStream out) throws IOException {
        int colon = proxy.credentials().indexOf(':');
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        request.write(1);
        write(request, "user name", proxy.credentials().substring(0, colon));
        write(request, "password", proxy.credentials().substring(colon + 1));
        out.write(request.toByteArray());
        out.flush();
        if (response(in, 2)[1] != 0) {
            throw connectError(ends, "username/password authentication failed");
        }
    }

    private static void write(ByteArrayOutputStream out, String field, String text) throws ProxyException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_TEXT_LENGTH) {
            throw new ProxyException("the " + field + " exceeds the SOCKS limit of " + MAX_TEXT_LENGTH + " bytes");
        }
        out.write(bytes.length);
        out.writeBytes(bytes);
    }

    private static byte[] response(InputStream in, int length) throws IOException {
        byte[] response = in.readNBytes(length);
        if (response.length < length) {
            throw new EOFException("unexpected EOF");
        }
        return response;
    }

    private static ProxyException connectError(String ends, String reason) {
        return new ProxyException("socks connect tcp " + ends + ": " + reason);
    }
}
