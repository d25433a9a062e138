package dev.praetor.cli.client;

import dev.praetor.base.http.BadResponseException;
import dev.praetor.base.http.Connector;
import dev.praetor.base.http.ResponseLimits;
import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebConnection;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.time.Timers;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An HTTP client for the agent's API. Opens one connection per request. */
public final class ConsulClient {

    static final String TOKEN_HEADER = "X-Consul-Token";

    private static final ResponseLimits LIMITS = new ResponseLimits(
            ResponseLimits.MAX_HEAD_BYTES, ResponseLimits.MAX_HEAD_BYTES, ResponseLimits.MAX_HEAD_BYTES);

    private final Address address;
    private final Connector connector;

    /** The token and the Basic credentials, if any. */
    private final Supplier<Map<String, List<String>>> headers;

    private final Supplier<Deadline> deadlines;

    /** Follows the error if nothing listens at the address. May be empty. */
    private final String advice;

    ConsulClient(Address address, ClientTls tls, ProxySettings proxies, Map<String, List<String>> headers) {
        this(address, new Connector(proxies, tls), () -> headers, Deadline::none, "");
    }

    private ConsulClient(
            Address address,
            Connector connector,
            Supplier<Map<String, List<String>>> headers,
            Supplier<Deadline> deadlines,
            String advice) {
        this.address = address;
        this.connector = connector;
        this.headers = headers;
        this.deadlines = deadlines;
        this.advice = advice;
    }

    /** Returns the secret of the ACL token that requests carry, or an empty string. */
    String token() {
        return headers.get().getOrDefault(TOKEN_HEADER, List.of("")).getFirst();
    }

    /** Returns a client for the same agent that sends another token. */
    ConsulClient withToken(String secret) {
        return withToken(() -> secret);
    }

    /** Returns a client that gets the token for each request. An empty one leaves this client's. */
    ConsulClient withToken(Supplier<String> secrets) {
        Supplier<Map<String, List<String>>> changed = () -> {
            Map<String, List<String>> all = new TreeMap<>(headers.get());
            String secret = secrets.get();
            if (!secret.isEmpty()) {
                all.put(TOKEN_HEADER, List.of(secret));
            }
            return all;
        };
        return new ConsulClient(address, connector, changed, deadlines, advice);
    }

    /** Returns a client whose error says what to do if nothing listens at the address. */
    ConsulClient withAdvice(String text) {
        return new ConsulClient(address, connector, headers, deadlines, "; " + text);
    }

    /** Returns a client whose requests fail unless the whole response arrives in time. */
    public ConsulClient withTimeout(Timers timers, Duration timeout) {
        return new ConsulClient(address, connector, headers, () -> new Deadline(timers, timeout), advice);
    }

    public AgentResponse get(Target target) throws ClientException {
        return send("GET", target, new byte[0], null);
    }

    /** Streams a successful response to {@code sink}, flushing after each write. The returned body is then empty. */
    public AgentResponse get(Target target, OutputStream sink) throws ClientException {
        return send("GET", target, new byte[0], sink);
    }

    public AgentResponse put(Target target, byte[] body) throws ClientException {
        return send("PUT", target, body, null);
    }

    public AgentResponse put(Target target) throws ClientException {
        return put(target, new byte[0]);
    }

    /** Streams the request body without buffering all of it. */
    public AgentResponse put(Target target, InputStream body) throws ClientException {
        WebRequest request = request("PUT", target, new byte[0]);
        try (Deadline deadline = deadlines.get()) {
            // Wait for a slow source, and report an unreadable one, before the agent starts to wait.
            InputStream source = new BufferedInputStream(body);
            source.mark(1);
            source.read();
            source.reset();
            return AgentResponse.read(open(request.url(), deadline).upload(request, source, LIMITS), null);
        } catch (IOException e) {
            throw failure(request, e);
        }
    }

    public AgentResponse delete(Target target) throws ClientException {
        return send("DELETE", target, new byte[0], null);
    }

    /** Sends a request with any method, such as {@code POST}, or {@code DELETE} with a body. */
    public AgentResponse send(String method, Target target, byte[] body) throws ClientException {
        return send(method, target, body, null);
    }

    private AgentResponse send(String method, Target target, byte[] body, @Nullable OutputStream sink)
            throws ClientException {
        WebRequest request = request(method, target, body);
        try {
            return followRedirects(request, sink);
        } catch (IOException e) {
            throw failure(request, e);
        }
    }

    private WebRequest request(String method, Target target, byte[] body) {
        return new WebRequest(
                method, address.at(address.url().path() + target), address.url().authority(), headers.get(), body);
    }

    /**
     * Follows redirects. The agent sends them for keys with empty or dot segments ({@code a//b} becomes {@code a/b}),
     * and reverse proxies send them from HTTP to HTTPS.
     */
    private AgentResponse followRedirects(WebRequest first, @Nullable OutputStream sink) throws IOException {
        WebRequest request = first;
        for (int redirects = 0; redirects <= WebRequest.MAX_REDIRECTS; redirects++) {
            AgentResponse response = exchange(request, sink);
            String location = response.headers().getOrDefault("location", "");
            if (!WebRequest.isRedirect(response.status()) || location.isEmpty()) {
                return response;
            }
            request = redirected(request, response.status(), location);
        }
        throw new IOException("stopped after " + WebRequest.MAX_REDIRECTS + " redirects");
    }

    /** Fails rather than drop the token or a write's body, because the command would then report a wrong result. */
    private WebRequest redirected(WebRequest request, int status, String location) throws IOException {
        Url from = request.url();
        Url target = location.startsWith("/") && !location.startsWith("//")
                ? new Url(from.scheme(), "", from.authority(), location, "")
                : from.resolve(Url.parse(location));
        WebRequest next = request.redirected(status, target);
        if (from.hasSameOrigin(target)) {
            return next;
        }
        if (address.socketPath() != null) {
            throw notFollowed(target, "leave the Unix socket");
        }
        if (!next.method().equals(request.method())) {
            throw notFollowed(target, "turn the " + request.method() + " into a GET");
        }
        if (!from.sharesCredentialsWith(target) && (!headers.get().isEmpty() || next.body().length > 0)) {
            throw notFollowed(target, "send credentials or data to another host or without TLS");
        }
        return next;
    }

    private static IOException notFollowed(Url target, String consequence) {
        return new IOException("not following the redirect to " + target.origin() + ", which would " + consequence
                + "; set -http-addr to that address if you trust it");
    }

    private AgentResponse exchange(WebRequest request, @Nullable OutputStream sink) throws IOException {
        Map<String, List<String>> all = new TreeMap<>(headers.get());
        if (!request.method().equals("GET")) {
            all.put("Content-Type", List.of("application/json"));
        }
        Deadline deadline = deadlines.get();
        try (deadline) {
            return AgentResponse.read(open(request.url(), deadline).send(request.withHeaders(all), LIMITS), sink);
        } catch (IOException e) {
            throw deadline.isExpired() ? new IOException("the agent did not respond in time") : e;
        }
    }

    private WebConnection open(Url url, Deadline deadline) throws IOException {
        if (address.socketPath() != null) {
            return Connector.openUnix(address.socketPath(), deadline);
        }
        for (int attempt = 1; ; attempt++) {
            try {
                return connector.open(url, deadline);
            } catch (IOException e) {
                boolean closed =
                        e instanceof HandshakeClosedException || e.getCause() instanceof HandshakeClosedException;
                if (!closed || attempt == ClientTls.MAX_HANDSHAKES) {
                    throw e;
                }
            }
        }
    }

    private ClientException failure(WebRequest request, IOException cause) {
        String url = request.url().origin() + request.url().path();
        return new ClientException(WebRequest.describe(request.method(), url) + ": " + describe(cause));
    }

    /** A failure to reach a proxy is wrapped once more, and so does not count. */
    private boolean isNotListening(IOException failure) {
        String socket = address.socketPath();
        return failure.getCause() instanceof ConnectException
                || (socket != null
                        && failure.getCause() instanceof SocketException
                        && Files.notExists(Path.of(socket)));
    }

    private String describe(IOException failure) {
        if (failure instanceof BadResponseException invalid) {
            return switch (invalid.problem()) {
                case STATUS_LINE -> "malformed HTTP response \"" + invalid.value() + "\"";
                case LENGTH -> "malformed HTTP response: bad number \"" + invalid.value() + "\"";
                case LINE_TOO_LONG -> "malformed HTTP response: line too long";
                default -> Connector.describe(invalid);
            };
        }
        if (isNotListening(failure)) {
            return Connector.describe(failure) + advice;
        }
        // In TLS 1.3, the client's handshake succeeds even if the server has stopped waiting for it.
        boolean closed =
                address.url().isSecure() && (failure instanceof EOFException || failure instanceof SocketException);
        return Connector.describe(failure)
                + (closed ? ": the server closed the connection" + ClientTls.TIMEOUT_ADVICE : "");
    }
}
