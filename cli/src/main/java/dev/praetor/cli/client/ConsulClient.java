package dev.praetor.cli.client;

import dev.praetor.base.http.BadResponseException;
import dev.praetor.base.http.Connector;
import dev.praetor.base.http.OpenResponse;
import dev.praetor.base.http.ResponseLimits;
import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebConnection;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.time.Timers;
import dev.praetor.cli.client.Failover.Attempt;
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

/** An HTTP client for the agent's API. Reuses its connections, and may have several addresses. */
public final class ConsulClient {

    static final String TOKEN_HEADER = "X-Consul-Token";

    private static final ResponseLimits LIMITS = new ResponseLimits(
            ResponseLimits.MAX_HEAD_BYTES, ResponseLimits.MAX_HEAD_BYTES, ResponseLimits.MAX_HEAD_BYTES);

    /** With another address to try, an agent must respond within these limits. */
    private static final Duration PROBE_LIMIT = Duration.ofSeconds(3);

    private static final Duration READ_LIMIT = Duration.ofSeconds(30);

    private final Failover addresses;
    private final Connector connector;

    /** The token and the Basic credentials, if any. */
    private final Supplier<Map<String, List<String>>> headers;

    private final Supplier<Deadline> deadlines;

    /** Follows the error if nothing listens at the address. May be empty. */
    private final String advice;

    ConsulClient(List<Address> addresses, ClientTls tls, ProxySettings proxies, Map<String, List<String>> headers) {
        this(new Failover(addresses), new Connector(proxies, tls), () -> headers, Deadline::none, "");
    }

    private ConsulClient(
            Failover addresses,
            Connector connector,
            Supplier<Map<String, List<String>>> headers,
            Supplier<Deadline> deadlines,
            String advice) {
        this.addresses = addresses;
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
        return new ConsulClient(addresses, connector, changed, deadlines, advice);
    }

    /** Returns a client whose error says what to do if nothing listens at the address. */
    ConsulClient withAdvice(String text) {
        return new ConsulClient(addresses, connector, headers, deadlines, "; " + text);
    }

    /** Returns a client whose requests fail unless the whole response arrives in time. */
    public ConsulClient withTimeout(Timers timers, Duration timeout) {
        return new ConsulClient(addresses, connector, headers, () -> new Deadline(timers, timeout), advice);
    }

    /** Throws if the client has several addresses. Call it before a request that refers to the agent's own node. */
    public void requireOneAgent() throws ClientException {
        addresses.requireOneAgent();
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
        InputStream source = new BufferedInputStream(body);
        return addresses.send("PUT", target, attempt -> {
            WebRequest request = request(attempt.address, "PUT", target, new byte[0]);
            try (Deadline deadline = deadlines.get()) {
                // Wait for a slow source, and report an unreadable one, before the agent starts to wait.
                source.mark(1);
                source.read();
                source.reset();
                probe(attempt);
                WebConnection connection = open(attempt.address, request.url(), deadline);
                attempt.sent = true;
                attempt.consumed = true;
                return AgentResponse.read(connection.upload(request, source, LIMITS), null);
            } catch (IOException e) {
                throw failure(attempt.address, request, e);
            }
        });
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
        return addresses.send(method, target, attempt -> {
            WebRequest request = request(attempt.address, method, target, body);
            boolean limited = attempt.hasAlternative && method.equals("GET") && sink == null;
            Duration limit = limited
                    ? READ_LIMIT.plus(target.blockingTime().multipliedBy(17).dividedBy(16))
                    : null;
            try {
                probe(attempt);
                return followRedirects(attempt, request, limit, sink);
            } catch (IOException e) {
                throw failure(attempt.address, request, e);
            }
        });
    }

    /** A frozen agent still accepts connections. A read finds that out while a write can still go to another address. */
    private void probe(Attempt attempt) throws IOException {
        if (!attempt.hasAlternative
                || IdleConnection.isAvailable(connector, attempt.address.key(attempt.address.url()))) {
            return;
        }
        WebRequest request = request(attempt.address, "GET", new Target("/v1/status/leader"), new byte[0]);
        exchange(new Attempt(attempt.address, false), request, PROBE_LIMIT, null);
    }

    private WebRequest request(Address address, String method, Target target, byte[] body) {
        return new WebRequest(
                method, address.at(address.url().path() + target), address.url().authority(), headers.get(), body);
    }

    /**
     * Follows redirects. The agent sends them for keys with empty or dot segments ({@code a//b} becomes {@code a/b}),
     * and reverse proxies send them from HTTP to HTTPS.
     */
    private AgentResponse followRedirects(
            Attempt attempt, WebRequest first, @Nullable Duration limit, @Nullable OutputStream sink)
            throws IOException {
        WebRequest request = first;
        for (int redirects = 0; redirects <= WebRequest.MAX_REDIRECTS; redirects++) {
            AgentResponse response = exchange(attempt, request, limit, sink);
            String location = response.headers().getOrDefault("location", "");
            if (!WebRequest.isRedirect(response.status()) || location.isEmpty()) {
                return response;
            }
            request = redirected(attempt.address, request, response.status(), location);
        }
        throw new IOException("stopped after " + WebRequest.MAX_REDIRECTS + " redirects");
    }

    /** Fails rather than drop the token or a write's body, because the command would then report a wrong result. */
    private WebRequest redirected(Address address, WebRequest request, int status, String location) throws IOException {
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

    private AgentResponse exchange(
            Attempt attempt, WebRequest request, @Nullable Duration limit, @Nullable OutputStream sink)
            throws IOException {
        Map<String, List<String>> all = new TreeMap<>(headers.get());
        if (!request.method().equals("GET")) {
            all.put("Content-Type", List.of("application/json"));
        }
        String origin = attempt.address.key(request.url());
        IdleConnection idle = IdleConnection.take(connector, origin);
        Deadline socket = idle == null ? Deadline.none() : idle.socket();
        Deadline timeout = deadlines.get();
        Deadline patience = limit == null ? Deadline.none() : new Deadline(Failover.Limits.TIMERS, limit);
        try (timeout;
                patience) {
            timeout.guard(socket);
            patience.guard(socket);
            WebConnection web = idle == null ? open(attempt.address, request.url(), socket) : idle.web();
            attempt.sent = true;
            OpenResponse open = web.sendKeepingOpen(request.withHeaders(all), LIMITS);
            attempt.consumed = sink != null && open.head().code() == 200;
            AgentResponse response = AgentResponse.read(open, sink);
            if (web.isReusableAfter(open) && timeout.release() && patience.release()) {
                IdleConnection.release(connector, origin, web, socket);
            }
            return response;
        } catch (IOException e) {
            if (timeout.isExpired() || patience.isExpired()) {
                throw new IOException("the agent did not respond in time");
            }
            // A proxy may have closed the idle connection.
            if (idle != null
                    && request.method().equals("GET")
                    && !attempt.consumed
                    && !Thread.currentThread().isInterrupted()) {
                return exchange(attempt, request, limit, sink);
            }
            throw e;
        }
    }

    private WebConnection open(Address address, Url url, Deadline deadline) throws IOException {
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

    private ClientException failure(Address address, WebRequest request, IOException cause) {
        String url = request.url().origin() + request.url().path();
        return new ClientException(WebRequest.describe(request.method(), url) + ": " + describe(address, cause));
    }

    /** A failure to reach a proxy is wrapped once more, and so does not count. */
    private static boolean isNotListening(Address address, IOException failure) {
        String socket = address.socketPath();
        return failure.getCause() instanceof ConnectException
                || (socket != null
                        && failure.getCause() instanceof SocketException
                        && Files.notExists(Path.of(socket)));
    }

    private String describe(Address address, IOException failure) {
        if (failure instanceof BadResponseException invalid) {
            return switch (invalid.problem()) {
                case STATUS_LINE -> "malformed HTTP response \"" + invalid.value() + "\"";
                case LENGTH -> "malformed HTTP response: bad number \"" + invalid.value() + "\"";
                case LINE_TOO_LONG -> "malformed HTTP response: line too long";
                default -> Connector.describe(invalid);
            };
        }
        if (isNotListening(address, failure)) {
            return Connector.describe(failure) + advice;
        }
        // In TLS 1.3, the client's handshake succeeds even if the server has stopped waiting for it.
        boolean closed =
                address.url().isSecure() && (failure instanceof EOFException || failure instanceof SocketException);
        return Connector.describe(failure)
                + (closed ? ": the server closed the connection" + ClientTls.TIMEOUT_ADVICE : "");
    }
}
