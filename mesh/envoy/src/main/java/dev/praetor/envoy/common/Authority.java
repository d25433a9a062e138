package dev.praetor.envoy.common;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host and port from a user's setting.
 *
 * @param host without the brackets of an IPv6 address; may be empty
 * @param port -1 if the setting has none
 */
public record Authority(String host, int port) {
    private static final Pattern FORMAT = Pattern.compile("(?:\\[([^\\]]+)]|([^:/\\[\\]]*))(?::([0-9]{1,5}))?");
    private static final Pattern URL = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*://(?:[^/?#]*@)?([^/?#]+).*");
    private static final int MAX_PORT = 65_535;

    /**
     * Parses {@code HOST:PORT}.
     *
     * @throws UnavailableException with the name of the setting if the value is invalid
     */
    public static Authority parse(String setting, String text) {
        Authority authority = parseWithOptionalPort(setting, text);
        if (authority.port < 0) {
            throw invalid(setting, text);
        }
        return authority;
    }

    /** Parses the host and the optional port of a URL. */
    public static Authority ofUrl(String setting, String url) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw UnavailableException.failed("invalid " + setting + ": expected a URL with a scheme and a host");
        }
        return parseWithOptionalPort(setting, parts.group(1));
    }

    private static Authority parseWithOptionalPort(String setting, String text) {
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            throw invalid(setting, text);
        }
        int port = parts.group(3) == null ? -1 : Integer.parseInt(parts.group(3));
        if (port > MAX_PORT) {
            throw invalid(setting, text);
        }
        return new Authority(Objects.requireNonNullElse(parts.group(1), parts.group(2)), port);
    }

    private static UnavailableException invalid(String setting, String text) {
        return UnavailableException.failed("invalid " + setting + " " + GoQuote.quote(text)
                + ": expected HOST:PORT with a port up to " + MAX_PORT);
    }

    public Authority withDefaultPort(int defaultPort) {
        return port < 0 ? new Authority(host, defaultPort) : this;
    }

    public Message address() {
        return Addresses.socket(host, port);
    }
}
