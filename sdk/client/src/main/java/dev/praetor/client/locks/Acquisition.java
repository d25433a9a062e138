package dev.praetor.client.locks;

import dev.praetor.client.EndedException;
import dev.praetor.client.HeldLock;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.keys.ClientTransaction;
import dev.praetor.client.keys.Entry;
import dev.praetor.client.keys.KeyPath;
import dev.praetor.client.keys.Operation;
import dev.praetor.client.watch.LiveWatch;
import dev.praetor.client.watch.Visibility;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One attempt to acquire a lock, including the wait. Confined to the waiting thread. */
final class Acquisition implements AutoCloseable {

    /** A free lock is polled, because it stays unavailable for the lock delay after its holder dies. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final String key;
    private final Duration timeout;
    private final long startedAt;

    /** The successive holders of the lock. An empty string means it is free. */
    private final BlockingQueue<String> holders = new LinkedBlockingQueue<>();

    private boolean free;
    private @Nullable LiveWatch<String> watch;
    private @Nullable Session session;

    Acquisition(Cluster cluster, String key, Duration timeout) {
        this.cluster = cluster;
        this.key = key;
        this.timeout = timeout;
        this.startedAt = cluster.agents().thread().nanoTime();
    }

    /** Returns the lock, or empty on timeout. */
    Optional<HeldLock> run() {
        while (true) {
            Optional<HeldLock> lock = tryOnce();
            if (lock.isPresent() || !awaitOpportunity()) {
                return lock;
            }
        }
    }

    private Optional<HeldLock> tryOnce() {
        Session activeSession = session == null || !session.isAlive() ? Session.create(cluster) : session;
        session = activeSession;
        // Safe to retry: a second attempt acquires the same lock with a higher fencing token.
        AgentResponse response =
                ClientTransaction.send(cluster, List.of(Operation.lock(key, activeSession.id())), RetryPolicy.ALWAYS);
        if (response.status() == 409) {
            return Optional.empty();
        }
        // Until the session is handed over, close() ends it if this fails.
        long fence = fence(response);
        session = null;
        Duration waited = cluster.agents().thread().since(startedAt);
        cluster.metrics().report(metrics -> metrics.lockAcquired(key, waited));
        return Optional.of(new ClientLock(cluster, key, fence, activeSession));
    }

    /** Returns the index of the write that acquired the lock. LockIndex is unsuitable because a plain put resets it. */
    private static long fence(AgentResponse response) {
        if (response.json() instanceof Map<?, ?> fields
                && fields.get("Results") instanceof List<?> results
                && !results.isEmpty()
                && results.get(0) instanceof Map<?, ?> result) {
            return Entry.of(result.get("KV")).index();
        }
        throw response.toUnreadableException();
    }

    /** Waits until another attempt could succeed. Returns false on timeout. */
    private boolean awaitOpportunity() {
        if (watch == null) {
            Request read = Request.get(KeyPath.of(key));
            watch = cluster.watch(
                    read, Runnable::run, Visibility.UNFILTERED, (response, warnings) -> holder(response), null);
            watch.onChange(holders::add);
        }
        while (true) {
            Duration remaining = timeout.minus(cluster.agents().thread().since(startedAt));
            if (remaining.compareTo(Duration.ZERO) <= 0) {
                return false;
            }
            String holder = pollHolder(free && remaining.compareTo(RETRY_DELAY) > 0 ? RETRY_DELAY : remaining);
            boolean retry = free && holder == null;
            free = holder == null ? free : holder.isEmpty();
            if (retry || holder != null && free) {
                return true;
            }
        }
    }

    private static String holder(AgentResponse response) {
        return Entry.parseAll(response).stream().map(Entry::session).findFirst().orElse("");
    }

    private @Nullable String pollHolder(Duration maxWait) {
        try {
            return holders.poll(maxWait.toMillis() + 1, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new EndedException("The thread was interrupted while waiting for the lock " + key + ".");
        }
    }

    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
        if (session != null) {
            var unused = session.destroy();
        }
    }
}
