package dev.praetor.agent.http;

import dev.praetor.agent.http.HttpSettings.Hosts;
import dev.praetor.model.acl.ACLToken;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Protects the agent from cross-site requests by a browser on this machine. Other clients are not
 * affected. Pure and thread-safe.
 *
 * <ul>
 *   <li>A write is rejected if its {@code Origin} and {@code Host} are different sites. {@code Sec-Fetch-Site} and
 *       {@code X-Forwarded-Host} can also show that the sites match, because a page cannot set them.
 *   <li>On a loopback connection or a dev agent, a browser must name this machine, an IP address or a listed host. This
 *       prevents DNS rebinding, where a page's own name resolves to this machine. A request with its own token is exempt
 *       if ACLs are enabled, because it gains nothing from being local.
 * </ul>
 */
final class SiteGuard {
    private static final String CORS = "Access-Control-Allow-Origin";
    private static final String SETTING = "http_config.response_headers = { \"" + CORS + "\" = ";

    private SiteGuard() {}

    /** Returns the reason to reject a request, or {@code null} to allow it. */
    static @Nullable String rejection(RequestHead head, InetSocketAddress remote, HttpSettings settings) {
        Headers headers = head.headers();
        String origin = isRead(head.method()) ? "" : orEmpty(headers.first("Origin"));
        if (!isBrowser(headers)) {
            return null;
        }
        String host = orEmpty(headers.first("Host"));
        String allowed = allowedOrigin(settings);
        Hosts hosts = settings.hosts();
        if (hosts != null
                && remote.getAddress() != null
                && (hosts.everywhere() || remote.getAddress().isLoopbackAddress())
                && !(hosts.checksTokens() && hasToken(head))
                && !isAllowedHost(name(host), hosts.domains(), allowed)) {
            return "Access is restricted: a browser without a token may use the host localhost, not \"" + host
                    + "\". To allow that name, set " + SETTING + "\"http://" + host + "\" }.";
        }
        if (origin.isEmpty() || isSameSite(origin, host, head.headers())) {
            return null;
        }
        if (allowed.equals("*") || allowed.equalsIgnoreCase(origin)) {
            return null;
        }
        return "Access is restricted: the write comes from the origin \"" + origin
                + "\", which does not match the host \"" + host + "\". To allow it, set " + SETTING + "\"" + origin
                + "\" }.";
    }

    /**
     * A page can hide or replace most of these headers, but cannot remove {@code Accept-Language}. Node.js sends that
     * one too, but also {@code Sec-Fetch-Mode}, which a browser never sends without {@code Sec-Fetch-Site}.
     */
    private static boolean isBrowser(Headers headers) {
        String agent = orEmpty(headers.first("User-Agent"));
        return headers.first("Origin") != null
                || headers.first("Referer") != null
                || headers.first("Sec-Fetch-Site") != null
                || (headers.first("Accept-Language") != null && headers.first("Sec-Fetch-Mode") == null)
                || (agent.startsWith("Mozilla/") && !agent.contains("PowerShell"));
    }

    /** Anyone knows the anonymous token. */
    private static boolean hasToken(RequestHead head) {
        QueryString parameters = QueryString.parse(head.target().query());
        String token = parameters == null ? "" : CommonParameters.suppliedToken(parameters, head.headers()::first);
        return !token.isBlank() && !token.strip().equals(ACLToken.ANONYMOUS_SECRET);
    }

    private static boolean isRead(String method) {
        return method.equals("GET") || method.equals("HEAD") || method.equals("OPTIONS");
    }

    private static String allowedOrigin(HttpSettings settings) {
        for (Response.Header header : settings.responseHeaders()) {
            if (header.name().equalsIgnoreCase(CORS)) {
                return header.value();
            }
        }
        return "";
    }

    private static boolean isSameSite(String origin, String host, Headers headers) {
        if (orEmpty(headers.first("Sec-Fetch-Site")).equals("same-origin")) {
            return true;
        }
        int scheme = origin.indexOf("://");
        if (scheme < 0) {
            return false;
        }
        String site = name(origin.substring(scheme + 3));
        return site.equals(name(host))
                || site.equals(name(orEmpty(headers.first("X-Forwarded-Host"))))
                || isLoopback(site) && isLoopback(name(host));
    }

    private static boolean isAllowedHost(String name, List<String> hosts, String allowed) {
        // Only this machine's owner can make a name without a dot resolve here.
        if (name.indexOf('.') < 0 || isLoopback(name) || isAddress(name) || allowed.equals("*")) {
            return true;
        }
        if (name.equals(name(allowed.substring(allowed.indexOf("://") < 0 ? 0 : allowed.indexOf("://") + 3)))) {
            return true;
        }
        return hosts.stream()
                .map(SiteGuard::name)
                .anyMatch(each -> !each.isEmpty() && (name.equals(each) || name.endsWith("." + each)));
    }

    private static boolean isLoopback(String name) {
        return name.equals("localhost")
                || name.endsWith(".localhost")
                || name.equals("[::1]")
                || name.startsWith("127.") && isAddress(name);
    }

    /** Whether the name is an IP literal, which cannot be rebound. */
    private static boolean isAddress(String name) {
        return name.startsWith("[")
                || name.indexOf('.') > 0 && name.chars().allMatch(c -> c == '.' || c >= '0' && c <= '9');
    }

    /** Returns the host in lowercase, without its port. */
    private static String name(String host) {
        int end = host.startsWith("[") ? host.indexOf(']') + 1 : host.indexOf(':');
        String name = end <= 0 ? host : host.substring(0, end);
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }

    private static String orEmpty(@Nullable String value) {
        return value == null ? "" : value;
    }
}
