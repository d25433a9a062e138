package dev.praetor.check;

import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.http.Url;
import dev.praetor.base.socket.HostPort;
import java.net.MalformedURLException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The target of a PostgreSQL check: a libpq URL with one host and no parameter but the SSL mode.
 *
 * @param password empty if the URL has none
 */
record PostgresUrl(HostPort address, String user, String password, String database, SslMode sslMode) {

    enum SslMode {
        DISABLE,
        PREFER,
        REQUIRE,
        VERIFY_FULL
    }

    static final int MAX_BYTES = 4096;

    private static final int DEFAULT_PORT = 5432;
    private static final int MAX_PORT = 65_535;
    private static final Pattern AUTHORITY = Pattern.compile("([\\w.-]+|\\[[\\w:.%-]+])(?::([0-9]{1,5}))?");
    private static final String FORM = "must have the form postgres://user:password@host:5432/database, with special"
            + " characters percent-encoded";

    /**
     * Parses a URL.
     *
     * @throws MalformedURLException with a message that names the field and quotes no part of the password
     */
    static PostgresUrl parse(String text) throws MalformedURLException {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_BYTES) {
            throw invalid("has " + bytes + " bytes; the limit is " + MAX_BYTES);
        }
        Url url = split(text);
        String[] credentials = url.userInfo().split(":", 2);
        String user = decode(credentials[0]);
        if (user.isEmpty()) {
            throw invalid("has no user; it " + FORM);
        }
        return new PostgresUrl(
                address(url),
                user,
                credentials.length == 2 ? decode(credentials[1]) : "",
                url.path().length() > 1 ? decode(url.path().substring(1)) : user,
                sslMode(url.query()));
    }

    private static Url split(String text) throws MalformedURLException {
        Url url;
        try {
            url = Url.parse(text);
        } catch (MalformedURLException quotesTheUrl) {
            throw invalid(FORM);
        }
        // An unescaped delimiter would turn part of the password into the host or database, which outputs show.
        boolean ambiguous = text.contains("#") || url.requestTarget().contains("@");
        if (ambiguous || !(url.scheme().equals("postgres") || url.scheme().equals("postgresql"))) {
            throw invalid(FORM);
        }
        return url;
    }

    private static HostPort address(Url url) throws MalformedURLException {
        Matcher authority = AUTHORITY.matcher(url.authority());
        if (!authority.matches()) {
            throw invalid("must name exactly one host");
        }
        int port = authority.group(2) == null ? DEFAULT_PORT : url.port();
        if (port < 1 || port > MAX_PORT) {
            throw invalid("has the invalid port " + port);
        }
        return new HostPort(url.host(), port);
    }

    private static SslMode sslMode(String query) throws MalformedURLException {
        return switch (query) {
            case "?sslmode=disable" -> SslMode.DISABLE;
            case "", "?", "?sslmode=prefer" -> SslMode.PREFER;
            case "?sslmode=require" -> SslMode.REQUIRE;
            case "?sslmode=verify-full" -> SslMode.VERIFY_FULL;
            default ->
                throw invalid("supports only the parameter sslmode, set to disable, prefer, require or verify-full");
        };
    }

    private static String decode(String part) throws MalformedURLException {
        String decoded;
        try {
            decoded = URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException quotesThePart) {
            throw invalid(FORM);
        }
        // A zero byte ends a string in the protocol, so it could add startup parameters.
        if (decoded.indexOf(0) >= 0) {
            throw invalid("must not contain %00");
        }
        return decoded;
    }

    private static MalformedURLException invalid(String reason) {
        return new MalformedURLException("PostgreSQL URL " + reason);
    }

    /** Only the host and port. */
    @Override
    public String toString() {
        return GoHostPort.join(address.host(), address.port());
    }
}
