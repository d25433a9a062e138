package dev.praetor.client.http;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The ACL token sent with each request, and the source that refreshes it. Thread-safe. */
public final class Token {
    private final Supplier<String> source;
    private final Executor threads;
    private final boolean login;
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private volatile String secret;
    private volatile boolean ended;

    /** The latest call to the source. Guarded by {@code this}. */
    private CompletableFuture<String> renewal = CompletableFuture.completedFuture("");

    /**
     * Reads the initial token from the source.
     *
     * @param source supplies the current secret, or an empty string for none; may block
     * @param threads runs later calls to the source
     */
    public Token(Supplier<String> source, Executor threads) {
        this(source, threads, false);
    }

    private Token(Supplier<String> source, Executor threads, boolean login) {
        this.source = source;
        this.threads = threads;
        this.login = login;
        this.secret = login ? "" : source.get();
    }

    /** Returns a token that logs in before the first request, and again when the cluster no longer knows the token. */
    public static Token ofLogin(Supplier<String> login, Executor threads) {
        return new Token(login, threads, true);
    }

    /** Returns whether requests currently carry no token. */
    public boolean isEmpty() {
        return secret.isEmpty();
    }

    /** Calls a listener, on any thread, whenever the token changes. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    public void removeListener(Runnable listener) {
        listeners.remove(listener);
    }

    /** Returns the secret for the next request, logging in first if necessary. */
    CompletableFuture<String> secret() {
        return login && isEmpty() ? renew("") : CompletableFuture.completedFuture(secret);
    }

    /** Each login creates a token with the same permissions, so logging in again cannot resolve other denials. */
    boolean mayResolve(Request request, AgentResponse response) {
        // These endpoints also say "ACL not found" about their own subject.
        boolean ambiguous = request.endpoint().equals("/v1/acl/login")
                || request.isRead() && request.target().matches("/v1/acl/token/(?!self).*");
        return login ? response.isUnknownToken() && !ambiguous : response.status() == 403;
    }

    /** Prevents further logins. Returns whether there is a token from a login to log out. */
    public synchronized boolean endLogin() {
        boolean loggedIn = login && !ended && !isEmpty();
        ended = login;
        return loggedIn;
    }

    boolean isLogin() {
        return login;
    }

    /** Returns the secret to use after {@code denied} was rejected. Concurrent callers share one call to the source. */
    synchronized CompletableFuture<String> renew(String denied) {
        if (ended || !secret.equals(denied)) {
            return CompletableFuture.completedFuture(secret);
        }
        if (renewal.isDone()) {
            renewal = CompletableFuture.supplyAsync(
                    () -> {
                        String fresh = source.get();
                        if (!fresh.equals(denied)) {
                            secret = fresh;
                            listeners.forEach(Runnable::run);
                        }
                        return fresh;
                    },
                    threads);
        }
        return renewal;
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "a token";
    }
}
