package dev.praetor.base.proxy;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address of a proxy.
 *
 * @param scheme {@code http}, {@code https} or {@code socks5}
 * @param host a name or IP address, without brackets
 * @param credentials {@code name:password}, or an empty string
 */
public record ProxyAddress(String scheme, String host, int port, String credentials) {

    private static final Pattern ADDRESS = Pattern.compile(
            "(?:([A-Za-z][A-Za-z0-9+.-]*)://)?" // scheme
                    + "(?:([^/?#]*)@)?" // name and password
                    + "(?:\\[([^\\]/?#]+)]|([^:/?#\\[\\]@]+))" // IPv6 address, or another host
                    + "(?::([0-9]{1,5}))?" // port
                    + "(?:[/?#].*)?");

    private static final int MAX_PORT = 65_535;

    /** Parses a proxy address, or returns {@code null} if it is invalid. The default scheme is {@code http}. */
    static @Nullable ProxyAddress parse(String text) {
        Matcher matcher = ADDRESS.matcher(text);
        if (!matcher.matches()) {
            return null;
        }
        String scheme = matcher.group(1) == null ? "http" : matcher.group(1).toLowerCase(Locale.ROOT);
        int defaultPort = defaultPort(scheme);
        int port = matcher.group(5) == null ? defaultPort : Integer.parseInt(matcher.group(5));
        if (defaultPort == 0 || port > MAX_PORT) {
            return null;
        }
        String host = matcher.group(3) == null ? matcher.group(4) : matcher.group(3);
        return new ProxyAddress(scheme.equals("socks5h") ? "socks5" : scheme, host, port, credentials(matcher));
    }

    private static int defaultPort(String scheme) {
        return switch (scheme) {
            case "http" -> 80;
            case "https" -> 443;
            case "socks5", "socks5h" -> 1080;
            default -> 0;
        };
    }

    private static String credentials(Matcher matcher) {
        String userInfo = matcher.group(2);
        if (userInfo == null || userInfo.isEmpty()) {
            return "";
        }
        int colon = userInfo.indexOf(':');
        if (colon < 0) {
            return unescape(userInfo) + ":";
        }
        return unescape(userInfo.substring(0, colon)) + ":" + unescape(userInfo.substring(colon + 1));
    }

    private static String unescape(String part) {
        try {
            return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException noEscape) {
            return part;
        }
    }

    /** The value of the header {@code Proxy-Authorization}, empty when none is needed. */
    public String authorization() {
        if (credentials.isEmpty()) {
            return "";
        }
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return scheme + "://" + (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
}
