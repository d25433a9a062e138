package dev.praetor.server.auth.method;

import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebClient;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.http.WebResponse;
import java.io.IOException;

/** Sends a request and follows its redirects. Blocks; thread-safe. */
final class Redirects {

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
        for (int count = 0; count < WebRequest.MAX_REDIRECTS; count++) {
            WebResponse response = client.call(request);
            String location = response.header("location");
            if (location.isEmpty() || !WebRequest.isRedirect(response.code())) {
                return response;
            }
            request = request.redirected(response.code(), target(request, location));
        }
        throw new IOException(request + ": stopped after " + WebRequest.MAX_REDIRECTS + " redirects");
    }

    private Url target(WebRequest request, String location) throws IOException {
        Url target;
        try {
            target = request.url().resolve(MethodUrls.parse(location));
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
