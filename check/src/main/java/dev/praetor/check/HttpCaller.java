package dev.praetor.check;

import dev.praetor.base.proxy.ProxyAddress;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.text.RedactedUrl;
import dev.praetor.base.time.Timers;
import dev.praetor.base.tls.TlsFailure;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Sends an HTTP request and follows redirects. Error messages match Go's. This is a small client on plain sockets,
 * because checks and watch handlers need few HTTP features and must keep memory use and startup time low. Each instance
 * caches its last encoded request, so a check that repeats a request should keep its own instance. Thread-safe. Calls
 * block, so run them on a virtual thread.
 */
public final class HttpCaller {

    private static final int MAX_REDIRECTS = 10;

    private final Timers timers;
    private final Supplier<CheckTls> tls;
    private final ProxySettings proxies;
    /** The most recent request, already encoded. */
    private volatile @Nullable PreparedCheckRequest last;

    /** Creates a client that presents no client certificate. */
    public HttpCaller(Timers timers, ProxySettings proxies) {
        this(timers, () -> CheckTls.PLAIN, proxies);
    }

    /**
     * @param tls supplies the TLS settings for each connection
     * @param proxies selects the requests that use a proxy
     */
    HttpCaller(Timers timers, Supplier<CheckTls> tls, ProxySettings proxies) {
        this.timers = timers;
        this.tls = tls;
        this.proxies = proxies;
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
         */
        record Responded(int code, String status, String body, String output) implements Result {}

        /** No response was received. The message includes the method, URL and reason. */
        record Failed(String message) implements Result {}
    }

    /** Sends the request and blocks until it completes. */
    public Result call(Call call) {
        CheckHttpRequest request = new CheckHttpRequest(call.method(), call.url(), call.headers(), call.body(), null);
        try (Deadline deadline = new Deadline(timers, call.timeout())) {
            return follow(call, request, deadline);
        }
    }

    private Result follow(Call call, CheckHttpRequest first, Deadline deadline) {
        CheckHttpRequest request = first;
        String displayUrl = request.url();
        for (int redirects = 0; redirects < MAX_REDIRECTS; redirects++) {
            try {
                CheckHttpResponse response = send(call, request, deadline);
                String location = response.location();
                if (!call.followsRedirects()
                        || location == null
                        || location.isEmpty()
                        || !isRedirect(response.code())) {
                    return new Result.Responded(response.code(), response.status(), response.body(), response.output());
                }
                displayUrl = location;
                request = request.redirected(response.code(), HttpTarget.resolve(request.url(), location));
            } catch (IOException cause) {
                String reason = deadline.isExpired()
                        ? "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
                        : reason(cause);
                return failed(request, displayUrl, reason);
            }
        }
        return failed(request, displayUrl, "stopped after " + MAX_REDIRECTS + " redirects");
    }

    private static boolean isRedirect(int code) {
        return code == 301 || code == 302 || code == 303 || code == 307 || code == 308;
    }

    private CheckHttpResponse send(Call call, CheckHttpRequest request, Deadline deadline) throws IOException {
        PreparedCheckRequest prepared = prepare(request);
        HttpTarget target = prepared.target();
        ProxyAddress proxy = prepared.proxy();
        Socket socket = proxy == null
                ? Dialer.connect(target.address(), deadline)
                : ProxyDialer.connect(proxy, target, tls.get(), deadline);
        if (target.secure()) {
            String configuredName = call.tlsServerName();
            String name = configuredName.isEmpty() ? target.address().host() : configuredName;
            socket = Dialer.secure(socket, name, call.tlsSkipVerify(), tls.get(), deadline);
        }
        socket.getOutputStream().write(prepared.bytes());
        return CheckHttpResponse.read(socket.getInputStream(), request.method().equals("HEAD"), call.outputMaximum());
    }

    private PreparedCheckRequest prepare(CheckHttpRequest request) throws IOException {
        PreparedCheckRequest cached = last;
        if (cached != null && cached.request().equals(request)) {
            return cached;
        }
        PreparedCheckRequest prepared = PreparedCheckRequest.of(request, proxies);
        last = prepared;
        return prepared;
    }

    private static String reason(IOException cause) {
        return cause instanceof SSLException tlsError
                ? TlsFailure.describeHttp(tlsError)
                : String.valueOf(cause.getMessage());
    }

    private static Result failed(CheckHttpRequest request, String url, String reason) {
        String method = request.method();
        String operation = method.substring(0, 1).toUpperCase(Locale.ROOT)
                + method.substring(1).toLowerCase(Locale.ROOT);
        return new Result.Failed(operation + " \"" + HttpTarget.escape(RedactedUrl.of(url)) + "\": " + reason);
    }
}
