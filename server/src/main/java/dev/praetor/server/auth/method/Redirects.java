package dev.praetor.server.auth.method;

import java.io.IOException;
import java.util.Set;

/** Sends a request and follows its redirects. Blocks; thread-safe. */
final class Redirects {

    private static final int MAX_REDIRECTS = 10;
    private static final Set<Integer> KEEP_METHOD = Set.of(307, 308);
    private static final Set<Integer> CHANGE_TO_GET = Set.of(301, 302, 303);

    private final WebClient client;
    private final boolean sameOriginOnly;

    private Redirects(WebClient client, boolean sameOriginOnly) {
        this.client = client;
        this.sameOriginOnly = sameOriginOnly;
    }

    /** For requests without secrets in their headers or body. A password in the URL stays with its origin. */
    static Redirects toAnyOrigin(WebClient client) {
        return new Redirects(client, false);
    }

    /** For requests that carry a token: a redirect to another scheme, host or port fails. */
    static Redirects withinOrigin(WebClient client) {
        return new Redirects(client, true);
    }

    /** Returns the first response that is not a redirect. */
    WebResponse follow(WebRequest first) throws IOException {
        WebRequest request = first;
        for (int count = 0; count < MAX_REDIRECTS; count++) {
            WebResponse response = client.call(request);
            String location = response.header("location");
            boolean keepMethod = KEEP_METHOD.contains(response.code());
            if (location.isEmpty() || !keepMethod && !CHANGE_TO_GET.contains(response.code())) {
                return response;
            }
            Url target = target(request, location);
            request = keepMethod
                    ? new WebRequest(request.method(), target, target.authority(), request.headers(), request.body())
                    : WebRequest.get(target, request.headers());
        }
        throw new IOException(request + ": stopped after " + MAX_REDIRECTS + " redirects");
    }

    private Url target(WebRequest request, String location) throws IOException {
        Url target;
        try {
            target = request.url().resolve(Url.parse(location));
        } catch (MethodException malformed) {
            throw new IOException("failed to parse Location header: " + malformed.text(), malformed);
        }
        if (sameOriginOnly && !target.hasSameOrigin(request.url())) {
            throw new IOException(request + ": not following the redirect to " + target.origin()
                    + ", which would send tokens to another server; set Host to that address if you trust it");
        }
        return target;
    }
}
