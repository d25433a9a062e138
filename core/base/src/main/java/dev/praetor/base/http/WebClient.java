package dev.praetor.base.http;

import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.time.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Calls external APIs, with a connection per request and without redirects. Responses are limited by
 * {@link #TIMEOUT} and {@link WebResponse#MAX_BODY_BYTES}. Errors use Go's wording. Blocking and thread-safe.
 */
public final class WebClient {

    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Timers timers;
    private final Connector connector;

    public WebClient(Timers timers, ProxySettings proxies, Connector.Tls tls) {
        this.timers = timers;
        this.connector = new Connector(proxies, tls);
    }

    /**
     * Sends a request.
     *
     * @throws IOException if the URL is invalid or there is no response
     */
    public WebResponse call(String method, String url, Map<String, List<String>> headers, String body)
            throws IOException {
        return call(method, url, headers, body, WebResponse.MAX_BODY_BYTES);
    }

    /** Sends a request whose response has a size limit other than the default. */
    public WebResponse call(String method, String url, Map<String, List<String>> headers, String body, int maxBodyBytes)
            throws IOException {
        return call(WebRequest.of(method, Url.parse(url), headers, body), maxBodyBytes);
    }

    /**
     * Sends a request.
     *
     * @throws IOException if there is no response; the message includes the method, URL and cause
     */
    public WebResponse call(WebRequest request) throws IOException {
        return call(request, WebResponse.MAX_BODY_BYTES);
    }

    private WebResponse call(WebRequest request, int maxBodyBytes) throws IOException {
        Deadline deadline = new Deadline(timers, TIMEOUT);
        try (deadline) {
            if (request.url().host().isEmpty() && !request.url().authority().isEmpty()) {
                // Checks and commands take an empty host for loopback. For an external API it is a mistake.
                throw new IOException("http: no Host in request URL");
            }
            WebRequest checked = request.withHeaders(ForwardedHeaders.filter(request.headers()));
            return WebResponse.read(
                    connector.open(request.url(), deadline).send(checked, ResponseLimits.DEFAULT), maxBodyBytes);
        } catch (IOException cause) {
            String reason = deadline.isExpired()
                    ? "no response within " + TIMEOUT.toSeconds() + "s"
                    : Connector.describe(cause);
            throw new IOException(request + ": " + reason, cause);
        }
    }
}
