package dev.praetor.base.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Resolves a host with a timeout. The system resolver cannot be interrupted and blocks for as long as a name server is
 * silent, so it runs on its own thread. A few hundred such lookups on virtual threads would starve all others.
 */
public final class Lookup {

    private Lookup() {}

    /**
     * Returns the addresses to try.
     *
     * @throws IOException with Go's message if the host does not exist or the lookup times out
     */
    public static InetSocketAddress[] resolve(HostPort target, Deadline deadline) throws IOException {
        return target.isLiteral() ? target.resolve() : resolveWithin(deadline, target.host(), target::resolve);
    }

    static InetSocketAddress[] resolveWithin(Deadline deadline, String host, Callable<InetSocketAddress[]> resolver)
            throws IOException {
        CompletableFuture<InetSocketAddress[]> addresses = new CompletableFuture<>();
        deadline.guard(
                () -> addresses.completeExceptionally(new IOException("dial tcp: lookup " + host + ": i/o timeout")));
        Thread.ofPlatform().daemon().name("lookup").start(() -> {
            try {
                addresses.complete(resolver.call());
            } catch (Exception cause) {
                addresses.completeExceptionally(cause);
            }
        });
        try {
            return addresses.join();
        } catch (CompletionException failure) {
            Throwable cause = failure.getCause();
            throw cause instanceof IOException io ? io : new IOException(String.valueOf(cause), cause);
        }
    }
}
