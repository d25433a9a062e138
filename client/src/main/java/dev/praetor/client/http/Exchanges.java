package dev.praetor.client.http;

import dev.praetor.client.EndedException;
import dev.praetor.client.time.ClientThread;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends single requests to single agents, each with a time limit, and a second time with a newer token when the first
 * was refused. Thread-safe; its futures complete on the client's thread.
 *
 * <p>The limit is a timer of our own: that of the JDK's client ends with the headers, and a body that stalls would be
 * waited for without end.
 */
public final class Exchanges implements AutoCloseable {

    private final ClientThread thread;
    private final Transport transport;
    private final Token token;
    /** What ends each request that is open. */
    private final Set<Runnable> open = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    /** Closes the transport at its own end. */
    public Exchanges(ClientThread thread, Transport transport, Token token) {
        this.thread = thread;
        this.transport = transport;
        this.token = token;
    }

    /** Sends a request. Cancelling the future closes the connection. */
    public CompletableFuture<Answer> send(Address address, Request request, Duration limit) {
        CompletableFuture<Answer> result = new CompletableFuture<>();
        endAtClose(result);
        ClientThread.Timer timer = thread.after(
                limit,
                () -> result.completeExceptionally(
                        new HttpTimeoutException("no answer within " + limit.toMillis() + " ms")));
        Futures.whenDone(result, (answer, failure) -> timer.cancel());
        begin(address, request, token.secret(), true, result);
        return result;
    }

    /** Fails a future with an {@link EndedException} when the client is closed, or at once if it is. */
    public void endAtClose(CompletableFuture<?> result) {
        Runnable end = () -> result.completeExceptionally(closed());
        open.add(end);
        Futures.whenDone(result, (answer, failure) -> open.remove(end));
        if (closed) {
            end.run();
        }
    }

    private void begin(
            Address address, Request request, String secret, boolean mayRenew, CompletableFuture<Answer> result) {
        CompletableFuture<Answer> sent;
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
            Address address, Request request, String refused, Answer refusal, CompletableFuture<Answer> result) {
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
        return new EndedException("The client is closed. Make another one with PraetorClient.builder().");
    }

    /** Ends what is open; whoever waits for it gets an {@link EndedException}. */
    @Override
    public void close() {
        closed = true;
        open.forEach(Runnable::run);
        transport.close();
    }
}
