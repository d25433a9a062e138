package dev.praetor.base.http;

import dev.praetor.base.proxy.ProxyAddress;
import dev.praetor.base.proxy.ProxyException;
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
    private static final int AUTH_NONE = 0;
    private static final int AUTH_PASSWORD = 2;
    private static final int CONNECT = 1;
    private static final int IPV4 = 1;
    private static final int DOMAIN_NAME = 3;
    private static final int IPV6 = 4;
    private static final int MAX_FIELD_LENGTH = 255;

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
        String endpoints = proxy.host() + ":" + proxy.port() + "->" + host + ":" + port;
        negotiate(proxy, endpoints, in, out);
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        request.write(VERSION);
        request.write(CONNECT);
        request.write(0);
        request.write(DOMAIN_NAME);
        write(request, "host name", host);
        request.write(port >> 8);
        request.write(port);
        out.write(request.toByteArray());
        out.flush();
        byte[] response = readFully(in, 4);
        int code = response[1] & 0xff;
        if (code != 0) {
            throw connectError(endpoints, code < REPLY_ERRORS.length ? REPLY_ERRORS[code] : "unknown code: " + code);
        }
        int addressLength = switch (response[3]) {
            case IPV4 -> 4;
            case IPV6 -> 16;
            default -> readFully(in, 1)[0] & 0xff;
        };
        readFully(in, addressLength + 2);
    }

    /** Negotiates the authentication method and sends the credentials if required. */
    private static void negotiate(ProxyAddress proxy, String endpoints, InputStream in, OutputStream out)
            throws IOException {
        boolean hasCredentials = !proxy.credentials().isEmpty();
        out.write(
                hasCredentials
                        ? new byte[] {VERSION, 2, AUTH_NONE, AUTH_PASSWORD}
                        : new byte[] {VERSION, 1, AUTH_NONE});
        out.flush();
        int method = readFully(in, 2)[1];
        if (method == AUTH_PASSWORD && hasCredentials) {
            authenticate(proxy, endpoints, in, out);
        } else if (method != AUTH_NONE) {
            throw connectError(endpoints, "no acceptable authentication methods");
        }
    }

    private static void authenticate(ProxyAddress proxy, String endpoints, InputStream in, OutputStream out)
            throws IOException {
        int colon = proxy.credentials().indexOf(':');
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        request.write(1);
        write(request, "user name", proxy.credentials().substring(0, colon));
        write(request, "password", proxy.credentials().substring(colon + 1));
        out.write(request.toByteArray());
        out.flush();
        if (readFully(in, 2)[1] != 0) {
            throw connectError(endpoints, "username/password authentication failed");
        }
    }

    private static void write(ByteArrayOutputStream out, String field, String text) throws ProxyException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_FIELD_LENGTH) {
            throw new ProxyException("the " + field + " exceeds the SOCKS limit of " + MAX_FIELD_LENGTH + " bytes");
        }
        out.write(bytes.length);
        out.writeBytes(bytes);
    }

    private static byte[] readFully(InputStream in, int length) throws IOException {
        byte[] response = in.readNBytes(length);
        if (response.length < length) {
            throw new EOFException("unexpected EOF");
        }
        return response;
    }

    private static ProxyException connectError(String endpoints, String reason) {
        return new ProxyException("socks connect tcp " + endpoints + ": " + reason);
    }
}
