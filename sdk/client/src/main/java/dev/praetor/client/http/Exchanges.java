package dev.praetor.client.http;

import dev.praetor.client.EndedException;
import dev.praetor.client.time.ClientThread;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends one request to one agent with a timeout. If the request is denied and the token has changed, retries once with
 * the new token. Thread-safe; futures complete on the client thread.
 *
 * <p>The timeout uses our own timer because the JDK client's timeout stops at the headers and would let a stalled body
 * hang forever.
 */
public final class Exchanges implements AutoCloseable {

    private final ClientThread thread;
    private final Transport transport;
    private final Token token;
    private final MetricsReporter metrics;
    /** The abort actions of the pending requests. */
    private final Set<Runnable> aborts = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    /** Takes ownership of the transport and closes it on {@link #close}. */
    public Exchanges(ClientThread thread, Transport transport, Token token, MetricsReporter metrics) {
        this.metrics = metrics;
        this.thread = thread;
        this.transport = transport;
        this.token = token;
    }

    public Token token() {
        return token;
    }

    public MetricsReporter metrics() {
        return metrics;
    }

    /** Sends a request. Cancelling the future closes the connection. */
    public CompletableFuture<AgentResponse> send(Address address, Request request, Duration timeout) {
        return send(address, request, timeout, new SendGate());
    }

    /** Sends a request. After a failure, the gate tells whether it may have arrived. */
    CompletableFuture<AgentResponse> send(Address address, Request request, Duration timeout, SendGate gate) {
        CompletableFuture<AgentResponse> result = new CompletableFuture<>();
        failOnClose(result);
        ClientThread.Timer timer = thread.after(timeout, () -> result.completeExceptionally(Failures.timeout(timeout)));
        Futures.whenDone(result, (response, failure) -> timer.cancel());
        Futures.whenDone(token.secret(), (secret, failure) -> {
            if (failure == null) {
                begin(address, request, secret, true, gate, result);
            } else {
                thread.execute(() -> result.completeExceptionally(Failures.unwrap(failure)));
            }
        });
        return result;
    }

    /** Skips blocking queries, whose duration says nothing about latency. */
    private void measure(Request request, CompletableFuture<AgentResponse> sent, long started) {
        if (!request.has("wait")) {
            Futures.whenDone(
                    sent,
                    (response, failure) -> metrics.report(listener -> listener.requestCompleted(
                            request.method(),
                            request.endpoint(),
                            failure == null ? response.status() : 0,
                            thread.since(started))));
        }
    }

    /** Fails a future with an {@link EndedException} when the client is closed, or immediately if it already is. */
    public void failOnClose(CompletableFuture<?> result) {
        Runnable abort = () -> result.completeExceptionally(closed());
        aborts.add(abort);
        Futures.whenDone(result, (response, failure) -> aborts.remove(abort));
        if (closed) {
            abort.run();
        }
    }

    private void begin(
            Address address,
            Request request,
            String secret,
            boolean mayRenew,
            SendGate gate,
            CompletableFuture<AgentResponse> result) {
        if (result.isDone()) {
            return;
        }
        long started = thread.nanoTime();
        CompletableFuture<AgentResponse> sent;
        try {
            sent = transport.send(address, request, secret, gate);
        } catch (RuntimeException refused) {
            result.completeExceptionally(refused);
            return;
        }
        measure(request, sent, started);
        Futures.whenDone(result, (response, failure) -> sent.cancel(true));
        Futures.whenDone(
                sent.thenCompose(response -> checkLeader(address, request, response, result)),
                (response, failure) -> thread.execute(() -> {
                    if (failure != null) {
                        result.completeExceptionally(Failures.unwrap(failure));
                    } else if (mayRenew && !response.isAclOutage() && token.mayResolve(request, response)) {
                        gate.reset();
                        renew(address, request, secret, response, gate, result);
                    } else {
                        // A proxy's error page may echo the request headers.
                        result.complete(response.status() >= 400 ? response.redact(secret) : response);
                    }
                }));
    }

    /**
     * A server resolves the tokens of local and stale requests from its own state. Until it has found a leader after
     * a start, that state may lack a valid token.
     */
    private CompletableFuture<AgentResponse> checkLeader(
            Address address, Request request, AgentResponse response, CompletableFuture<?> exchange) {
        if (!response.isUnknownToken() || !response.isFromAgent() || !request.isServedWithoutLeader()) {
            return CompletableFuture.completedFuture(response);
        }
        CompletableFuture<AgentResponse> leader =
                transport.send(address, Request.get("/v1/status/leader"), "", new SendGate());
        Futures.whenDone(exchange, (result, failure) -> leader.cancel(true));
        return leader.handle((status, failure) ->
                failure == null && status.text().equals("\"\"") ? response.withoutLeader() : response);
    }

    private void renew(
            Address address,
            Request request,
            String refused,
            AgentResponse rejection,
            SendGate gate,
            CompletableFuture<AgentResponse> result) {
        Futures.whenDone(
                token.renew(refused),
                (secret, failure) -> thread.execute(() -> {
                    if (failure == null && !secret.equals(refused)) {
                        begin(address, request, secret, false, gate, result);
                    } else if (failure != null && token.isLogin()) {
                        result.completeExceptionally(Failures.unwrap(failure));
                    } else {
                        result.complete(rejection.redact(refused));
                    }
                }));
    }

    private static EndedException closed() {
        return new EndedException("The client is closed. Create a new one with PraetorClient.builder().");
    }

    /** Fails all pending requests with an {@link EndedException}. */
    @Override
    public void close() {
        closed = true;
        aborts.forEach(Runnable::run);
        transport.close();
    }
}
