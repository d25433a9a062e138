package dev.praetor.check;

import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.time.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Sends the request of a check or watch handler and follows redirects. Error messages match Go's. Thread-safe. Calls
 * block, so run them on a virtual thread.
 */
public final class HttpCaller {

    private final Timers timers;
    private final Dialer dialer;
    private final UrlDisplay display;

    /** Creates a client that presents no client certificate. */
    public HttpCaller(Timers timers, ProxySettings proxies) {
        this(timers, new Dialer(() -> CheckTls.PLAIN, proxies), UrlDisplay.REDACTED);
    }

    HttpCaller(Timers timers, Dialer dialer, UrlDisplay display) {
        this.timers = timers;
        this.dialer = dialer;
        this.display = display;
    }

    /**
     * An HTTP request and its options.
     *
     * @param body sent unless empty
     * @param tlsServerName the name for SNI and certificate verification; defaults to the host if empty
     * @param timeout the total timeout, including redirects
     * @param outputMaximum the maximum number of response body bytes to keep
     */
    public record Call(
            String method,
            String url,
            Map<String, List<String>> headers,
            String body,
            String tlsServerName,
            boolean tlsSkipVerify,
            boolean followsRedirects,
            Duration timeout,
            int outputMaximum) {}

    /** The outcome of a call. */
    public sealed interface Result {

        /**
         * The server responded.
         *
         * @param status the status code and reason phrase, as received
         * @param body the tail of the body
         * @param output the tail of the body, preceded by a line with the total size if it was truncated
         * @param prefix the start of the body, if the check has an {@code ExpectBody}
         */
        record Responded(int code, String status, String body, String output, String prefix) implements Result {}

        /** No response was received. The message includes the method, URL and reason. */
        record Failed(String message) implements Result {}
    }

    /** Sends the request and blocks until it completes. */
    public Result call(Call call) {
        return call(call, HttpExpectation.NONE);
    }

    /** Like {@link #call(Call)}, but does not follow a redirect whose status is expected. */
    Result call(Call call, HttpExpectation expected) {
        try (Deadline deadline = new Deadline(timers, call.timeout())) {
            return follow(call, expected, deadline);
        }
    }

    private Result follow(Call call, HttpExpectation expected, Deadline deadline) {
        CheckHttpClient client = new CheckHttpClient(dialer, call, expected.prefixBytes(), deadline);
        String method = call.method();
        String displayUrl = call.url();
        try {
            WebRequest request = CheckHttpRequest.of(method, call.url(), call.headers(), call.body());
            for (int redirects = 0; redirects < WebRequest.MAX_REDIRECTS; redirects++) {
                CheckHttpResponse response = client.fetch(request);
                String location = response.location();
                if (!call.followsRedirects()
                        || expected.codes().contains(response.code())
                        || location == null
                        || location.isEmpty()
                        || !WebRequest.isRedirect(response.code())) {
                    return new Result.Responded(
                            response.code(), response.status(), response.body(), response.output(), response.prefix());
                }
                // As in Go, errors quote the header. It may be relative, and then has no origin.
                displayUrl = display == UrlDisplay.REDACTED ? location : displayUrl;
                request = CheckHttpRequest.redirected(request, call.headers(), response.code(), location);
                displayUrl = display == UrlDisplay.REDACTED
                        ? location
                        : request.url().origin();
                method = request.method();
            }
            return failed(method, displayUrl, "stopped after " + WebRequest.MAX_REDIRECTS + " redirects");
        } catch (IOException cause) {
            String reason = deadline.isExpired()
                    ? "context deadline exceeded (Client.Timeout exceeded while "
                            + (cause instanceof CheckHttpClient.IncompleteBodyException
                                    ? "reading body)"
                                    : "awaiting headers)")
                    : display.reason(cause, displayUrl);
            return failed(method, displayUrl, reason);
        }
    }

    private Result failed(String method, String url, String reason) {
        return new Result.Failed(WebRequest.describe(method, Url.escapeUnsafe(display.of(url))) + ": " + reason);
    }
}
