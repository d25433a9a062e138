package dev.praetor.check;

import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.text.RedactedUrl;
import java.io.IOException;
import java.net.MalformedURLException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Builds the requests of HTTP checks and watch handlers. Pure. */
final class CheckHttpRequest {

    private static final Set<String> CREDENTIALS =
            Set.of("authorization", "cookie", "cookie2", "proxy-authorization", "www-authenticate", "x-consul-token");

    private CheckHttpRequest() {}

    /** Header names keep their case from the definition, because some servers are case-sensitive. */
    static WebRequest of(String method, String url, Map<String, List<String>> defined, String body) throws IOException {
        Url target = parse(url);
        Map<String, List<String>> headers = new LinkedHashMap<>();
        addDefault(headers, defined, "Accept", "text/plain, text/*, */*");
        addDefault(headers, defined, "User-Agent", "Consul Health Check");
        headers.putAll(new TreeMap<>(defined));
        String host = defined.entrySet().stream()
                .filter(header -> header.getKey().equalsIgnoreCase("Host"))
                .flatMap(header -> header.getValue().stream().limit(1))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse(target.authority());
        return new WebRequest(method, target, host, headers, body.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the request that follows a redirect. Credentials never go to another host, or from HTTPS to HTTP. */
    static WebRequest redirected(WebRequest request, Map<String, List<String>> defined, int code, String location)
            throws IOException {
        Url from = request.url();
        Url target = from.resolve(parse(location));
        Map<String, List<String>> headers = new LinkedHashMap<>(request.headers());
        boolean trusted = from.sharesCredentialsWith(target);
        if (!trusted) {
            headers.keySet().removeIf(name -> CREDENTIALS.contains(name.toLowerCase(Locale.ROOT)));
        }
        if (from.isSecure() && !target.isSecure()) {
            headers.keySet().removeIf("Referer"::equalsIgnoreCase);
        } else {
            // The query may hold a token.
            addDefault(headers, defined, "Referer", trusted ? from.toString() : from.origin() + from.path());
        }
        return request.redirected(code, target).withHeaders(headers);
    }

    private static void addDefault(
            Map<String, List<String>> headers, Map<String, List<String>> defined, String name, String value) {
        if (defined.keySet().stream().noneMatch(name::equalsIgnoreCase)) {
            headers.put(name, List.of(value));
        }
    }

    private static Url parse(String url) throws IOException {
        try {
            return Url.parse(Url.escapeUnsafe(url));
        } catch (MalformedURLException invalid) {
            // The message quotes the URL, and check output must not show a token in its query.
            String redacted = RedactedUrl.of(url);
            Url.parse(redacted);
            throw new MalformedURLException("parse \"" + redacted + "\": invalid URL");
        }
    }
}
