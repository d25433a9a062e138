package dev.praetor.check;

import dev.praetor.base.proxy.ProxyAddress;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP check request. Pure.
 *
 * @param headers the headers from the check definition
 * @param referer the URL that redirected here, or {@code null}
 */
record CheckHttpRequest(
        String method,
        String url,
        Map<String, List<String>> headers,
        String body,
        @Nullable String referer) {

    private static final Set<String> MANAGED_HEADERS = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    static {
        MANAGED_HEADERS.addAll(List.of("Host", "Content-Length", "Connection", "Transfer-Encoding"));
    }

    /**
     * Encodes the request. Header names keep their case from the definition, because some servers are case-sensitive.
     *
     * @param proxy the forwarding proxy, or {@code null} if the request goes straight to the target
     */
    byte[] encode(HttpTarget target, @Nullable ProxyAddress proxy) {
        Map<String, List<String>> defaults = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        defaults.put("User-Agent", List.of("Consul Health Check"));
        defaults.put("Accept", List.of("text/plain, text/*, */*"));
        if (target.userInfo() != null) {
            byte[] credentials = target.userInfo().getBytes(StandardCharsets.UTF_8);
            defaults.put("Authorization", List.of("Basic " + Base64.getEncoder().encodeToString(credentials)));
        }
        if (referer != null) {
            defaults.put("Referer", List.of(referer));
        }
        String resource = target.resource();
        if (proxy != null) {
            resource = "http://" + target.authority() + resource;
            if (!proxy.authorization().isEmpty()) {
                defaults.put("Proxy-Authorization", List.of(proxy.authorization()));
            }
        }
        headers.keySet().forEach(defaults::remove);
        byte[] content = body.getBytes(StandardCharsets.UTF_8);
        StringBuilder head = new StringBuilder();
        head.append(sanitize(method)).append(' ').append(resource).append(" HTTP/1.1\r\n");
        append(head, "Host", host(target));
        if (content.length > 0) {
            append(head, "Content-Length", Integer.toString(content.length));
        }
        defaults.forEach((name, values) -> append(head, name, values));
        new TreeMap<>(headers).forEach((name, values) -> append(head, name, values));
        append(head, "Connection", "close");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8));
        bytes.writeBytes(content);
        return bytes.toByteArray();
    }

    private String host(HttpTarget target) {
        for (Map.Entry<String, List<String>> header : headers.entrySet()) {
            boolean isHost = header.getKey().equalsIgnoreCase("Host")
                    && !header.getValue().isEmpty();
            if (isHost && !header.getValue().getFirst().isEmpty()) {
                return header.getValue().getFirst();
            }
        }
        return target.authority();
    }

    private static void append(StringBuilder head, String name, List<String> values) {
        if (!MANAGED_HEADERS.contains(name)) {
            values.forEach(value -> append(head, name, value));
        }
    }

    private static void append(StringBuilder head, String name, String value) {
        head.append(sanitize(name)).append(": ").append(sanitize(value)).append("\r\n");
    }

    /** Replaces line breaks to prevent header injection. */
    private static String sanitize(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }

    /**
     * Returns the request that follows a redirect. Except for 307 and 308, the body is dropped and methods other than
     * HEAD become GET.
     */
    CheckHttpRequest redirected(int code, String location) {
        boolean keepsBody = code == 307 || code == 308;
        boolean keepsMethod = keepsBody || method.equals("HEAD");
        return new CheckHttpRequest(
                keepsMethod ? method : "GET",
                location,
                sameSite(location) ? headers : headersWithoutCredentials(),
                keepsBody ? body : "",
                url);
    }

    private boolean sameSite(String location) {
        return site(url).equals(site(location));
    }

    private static String site(String url) {
        int begin = url.indexOf("//") + 2;
        int slash = url.indexOf('/', begin);
        return slash < 0 ? url : url.substring(0, slash);
    }

    /** Returns the headers without credentials, for a redirect to another site. */
    private Map<String, List<String>> headersWithoutCredentials() {
        Map<String, List<String>> filtered = new TreeMap<>(headers);
        for (String name : new ArrayList<>(filtered.keySet())) {
            if (Set.of("authorization", "cookie", "cookie2", "www-authenticate", "x-consul-token", "host")
                    .contains(name.toLowerCase(Locale.ROOT))) {
                filtered.remove(name);
            }
        }
        return filtered;
    }
}
