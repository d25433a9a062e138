package dev.praetor.client.http;

import dev.praetor.client.EndedException;
import dev.praetor.client.time.ClientThread;
import java.net.http.HttpTimeoutException;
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
    /** The abort actions of the pending requests. */
    private final Set<Runnable> open = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    /** Takes ownership of the transport and closes it on {@link #close}. */
    public Exchanges(ClientThread thread, Transport transport, Token token) {
        this.thread = thread;
        this.transport = transport;
        this.token = token;
    }

    /** Sends a request. Cancelling the future closes the connection. */
    public CompletableFuture<AgentResponse> send(Address address, Request request, Duration limit) {
        CompletableFuture<AgentResponse> result = new CompletableFuture<>();
        endAtClose(result);
        ClientThread.Timer timer = thread.after(
                limit,
                () -> result.completeExceptionally(
                        new HttpTimeoutException("no response within " + limit.toMillis() + " ms")));
        Futures.whenDone(result, (answer, failure) -> timer.cancel());
        begin(address, request, token.secret(), true, result);
        return result;
    }

    /** Fails a future with an {@link EndedException} when the client is closed, or immediately if it already is. */
    public void endAtClose(CompletableFuture<?> result) {
        Runnable end = () -> result.completeExceptionally(closed());
        open.add(end);
        Futures.whenDone(result, (answer, failure) -> open.remove(end));
        if (closed) {
            end.run();
        }
    }

    private void begin(
            Address address,
            Request request,
            String secret,
            boolean mayRenew,
            CompletableFuture<AgentResponse> result) {
        CompletableFuture<AgentResponse> sent;
        try {
            sent = transport.send(address, request, secret);
        } catch (RuntimeException refused) {
            result.completeExceptionally(new NotSentException(refused));
            return;
        }
        Futures.whenDone(result, (answer, failure) -> sent.cancel(true));
        Futures.whenDone(
                sent,
                (answer, failure) -> thread.execute(() -> {
                    if (failure != null) {
                        result.completeExceptionally(failure);
                    } else if (answer.status() == 403 && mayRenew) {
                        renew(address, request, secret, answer, result);
                    } else {
                        result.complete(answer);
                    }
                }));
    }

    private void renew(
            Address address,
            Request request,
            String refused,
            AgentResponse refusal,
            CompletableFuture<AgentResponse> result) {
        Futures.whenDone(
                token.renew(refused),
                (changed, failure) -> thread.execute(() -> {
                    if (failure == null && changed) {
                        begin(address, request, token.secret(), false, result);
                    } else {
                        result.complete(refusal);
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
        open.forEach(Runnable::run);
        transport.close();
    }
}
