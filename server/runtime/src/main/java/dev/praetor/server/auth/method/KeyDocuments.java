package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebClient;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.http.WebResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fetches discovery documents and key sets, following redirects. Blocking and thread-safe. */
final class KeyDocuments {

    private static final Duration DEFAULT_LIFETIME = Duration.ofMinutes(5);
    private static final Duration MIN_LIFETIME = Duration.ofSeconds(1);
    private static final Duration MAX_LIFETIME = Duration.ofHours(1);
    private static final Pattern MAX_AGE = Pattern.compile("max-age=\"?([0-9]{1,18})\"?");

    private final Redirects redirects;

    KeyDocuments(WebClient client) {
        this.redirects = Redirects.toAnyOrigin(client);
    }

    /** Accepts any media type: Kubernetes, for one, serves its keys only as {@code application/jwk-set+json}. */
    WebResponse get(Url url) throws IOException {
        return redirects.follow(WebRequest.get(url, Map.of("Accept", List.of("*/*"))));
    }

    /** Returns the cache lifetime from {@code Cache-Control}, clamped to between a second and an hour. */
    static Duration lifetime(WebResponse response) {
        Duration lifetime = DEFAULT_LIFETIME;
        for (String part : response.header("cache-control").split(",", -1)) {
            String directive = part.strip().toLowerCase(Locale.ROOT);
            if (directive.equals("no-cache") || directive.equals("no-store")) {
                return MIN_LIFETIME;
            }
            Matcher maxAge = MAX_AGE.matcher(directive);
            if (maxAge.matches()) {
                lifetime = Duration.ofSeconds(Math.clamp(
                        Long.parseLong(maxAge.group(1)), MIN_LIFETIME.toSeconds(), MAX_LIFETIME.toSeconds()));
            }
        }
        return lifetime;
    }

    /** Returns Consul's message for a response that is not valid JSON. */
    static String describeParseError(WebResponse response, String reason) {
        String type = response.header("content-type");
        return type.split(";", 2)[0].strip().equals("application/json")
                ? "got Content-Type = application/json, but could not unmarshal as JSON: " + reason
                : "expected Content-Type = application/json, got " + GoQuote.quote(type) + ": " + reason;
    }
}
