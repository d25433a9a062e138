package dev.praetor.client.http;

import java.net.URI;
import java.util.regex.Pattern;

/**
 * The address of an agent.
 *
 * @param url {@code http://HOST:PORT}, {@code https://…} or {@code unix:///PATH}, without a trailing slash
 */
public record Address(String url) {

    /** Matches hosts that a resolver would treat as a short IPv4 address, such as 8500 for 0.0.33.52. */
    private static final Pattern NUMBER =
            Pattern.compile("(0[xX][0-9a-fA-F]+|[0-9]+)(\\.(0[xX][0-9a-fA-F]+|[0-9]+)){0,2}");

    /**
     * Parses an address by the rules of {@code CONSUL_HTTP_ADDR}. The scheme defaults to HTTP, and a wildcard
     * address means loopback.
     *
     * @throws IllegalArgumentException if the address is invalid
     */
    public static Address parse(String text) {
        String full = text.contains("://") ? text : "http://" + text;
        while (full.endsWith("/")) {
            full = full.substring(0, full.length() - 1);
        }
        if (full.startsWith("unix:///")) {
            return new Address(full);
        }
        URI uri = withoutUnderscores(full);
        boolean http = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
        if (!http
                || uri.getHost() == null
                || uri.getUserInfo() != null
                || uri.getQuery() != null
                || NUMBER.matcher(uri.getHost()).matches()) {
            throw invalidAddress();
        }
        // The JDK would connect to the address of the machine's host name, where the agent may not listen.
        return new Address(full.replaceFirst("^(?<scheme>https?://)0\\.0\\.0\\.0(?=[:/]|$)", "${scheme}127.0.0.1")
                .replaceFirst("^(?<scheme>https?://)\\[::]", "${scheme}[::1]"));
    }

    /** RFC 3986 allows underscores in host names and Docker Compose uses them, but {@link URI} then finds no host. */
    private static URI withoutUnderscores(String text) {
        try {
            return URI.create(text.replace('_', 'z'));
        } catch (IllegalArgumentException malformed) {
            throw invalidAddress();
        }
    }

    /** The message omits the input, which may contain a password. */
    private static IllegalArgumentException invalidAddress() {
        return new IllegalArgumentException(
                "Invalid address. Expected a value such as 127.0.0.1:8500, https://consul.example.com:8501 or"
                        + " unix:///run/consul/http.sock.");
    }

    /** Returns whether this address uses TLS. */
    public boolean isSecure() {
        return url.startsWith("https:");
    }

    boolean isSocket() {
        return url.startsWith("unix:");
    }

    /** Whether the JDK's HTTP client can reach it: it supports neither Unix sockets nor underscores in host names. */
    boolean isSupportedByJdkClient() {
        return !isSocket() && (url.indexOf('_') < 0 || host().indexOf('_') < 0);
    }

    /** The value of the {@code Host} header. */
    String authority() {
        return isSocket() ? "localhost" : URI.create(url).getRawAuthority();
    }

    /** The host of a TCP address. */
    String host() {
        return authority().substring(0, withoutUnderscores(url).getHost().length());
    }

    /** The port of a TCP address. */
    int port() {
        int port = withoutUnderscores(url).getPort();
        return port >= 0 ? port : isSecure() ? 443 : 80;
    }

    /** The path in front of {@code /v1}; usually empty. */
    String prefix() {
        return isSocket() ? "" : URI.create(url).getRawPath();
    }

    /** The path of a Unix socket. */
    String socket() {
        return url.substring("unix://".length());
    }

    @Override
    public String toString() {
        return url;
    }
}
