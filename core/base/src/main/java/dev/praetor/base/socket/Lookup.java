package dev.praetor.base.socket;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHosts;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Resolves a host with a timeout. The system resolver cannot be interrupted and blocks for as long as a name server is
 * silent, so it runs on its own thread. A few hundred such lookups on virtual threads would starve all others.
 *
 * <p>Results are not cached, but concurrent lookups of a name share one query, as in Go. The JDK would run them one
 * after another, so a silent name server would leave a waiting thread behind for every probe. Thread-safe.
 */
public final class Lookup {

    /** The queries in progress, by host. There is one table because the process has one resolver. */
    private static final Map<String, CompletableFuture<InetAddress[]>> QUERIES = new ConcurrentHashMap<>();

    private Lookup() {}

    /**
     * Returns the addresses to try. An empty or wildcard host becomes loopback, so an {@link AddressFilter} sees the
     * addresses that are really dialed.
     *
     * @throws IOException with Go's message if the host does not exist or the lookup times out
     */
    public static InetSocketAddress[] resolve(HostPort target, Deadline deadline) throws IOException {
        String host = target.host();
        InetAddress literal = host.isEmpty() ? InetAddress.getLoopbackAddress() : GoAddress.parse(host);
        InetAddress[] found = literal == null
                ? resolveWithin(deadline, host, () -> GoHosts.lookup(host))
                : new InetAddress[] {literal};
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (InetAddress each : found) {
            addresses.add(Dial.destination(new InetSocketAddress(each, target.port())));
        }
        if (literal instanceof Inet6Address && literal.isAnyLocalAddress()) {
            // A machine without ::1 can still listen on ::.
            addresses.add(new InetSocketAddress(GoAddress.of("127.0.0.1"), target.port()));
        }
        return addresses.toArray(new InetSocketAddress[0]);
    }

    static InetAddress[] resolveWithin(Deadline deadline, String host, Callable<InetAddress[]> resolver)
            throws IOException {
        CompletableFuture<InetAddress[]> addresses =
                QUERIES.computeIfAbsent(host, _ -> start(host, resolver)).copy();
        deadline.guard(() -> addresses.completeExceptionally(new IOException("lookup " + host + ": i/o timeout")));
        try {
            return addresses.join();
        } catch (CompletionException failure) {
            Throwable cause = failure.getCause();
            throw cause instanceof IOException
                    ? new IOException("dial tcp: " + cause.getMessage(), cause)
                    : new IOException(String.valueOf(cause), cause);
        }
    }

    private static CompletableFuture<InetAddress[]> start(String host, Callable<InetAddress[]> resolver) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return resolver.call();
                    } catch (Exception cause) {
                        throw new CompletionException(cause);
                    } finally {
                        // Waits until computeIfAbsent has added the entry. Later callers start a new query.
                        QUERIES.compute(host, (_, _) -> null);
                    }
                },
                Thread.ofPlatform().daemon().name("lookup")::start);
    }
}
