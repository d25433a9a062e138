package dev.praetor.client.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The ACL token sent with each request, and the source that refreshes it. Thread-safe. */
public final class Token {

    private final Supplier<String> source;
    private final Executor threads;
    private volatile String secret;

    /**
     * Reads the initial token from the source.
     *
     * @param source supplies the current secret, or an empty string for none; may block
     * @param threads runs later calls to the source
     */
    public Token(Supplier<String> source, Executor threads) {
        this.source = source;
        this.threads = threads;
        this.secret = source.get();
    }

    String secret() {
        return secret;
    }

    /** Reloads the token after a denial. Completes with whether it now differs from the denied one. */
    CompletableFuture<Boolean> renew(String refused) {
        if (!secret.equals(refused)) {
            return CompletableFuture.completedFuture(true);
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    secret = source.get();
                    return !secret.equals(refused);
                },
                threads);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "a token";
    }
}
