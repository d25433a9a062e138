package dev.praetor.client.locks;

import dev.praetor.client.EndedException;
import dev.praetor.client.RefusedException;
import dev.praetor.client.UncertainException;
import dev.praetor.client.Watch;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Calls;
import dev.praetor.client.keys.ClientTransaction;
import dev.praetor.client.keys.Entry;
import dev.praetor.client.keys.Operation;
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

    /** Stands for the holder when the watch is rejected. Another attempt then throws, unless the cause has passed. */
    private static final String UNKNOWN = "unknown";

    private final Cluster cluster;
    private final String key;
    private final Duration timeout;
    private final long startedAt;

    /** The successive holders of the lock. An empty string means it is free. */
    private final BlockingQueue<String> holders = new LinkedBlockingQueue<>();

    private boolean free;
    private @Nullable Watch<String> watch;
    private @Nullable Session session;

    Acquisition(Cluster cluster, String key, Duration timeout) {
        this.cluster = cluster;
        this.key = key;
        this.timeout = timeout;
        this.startedAt = cluster.agents().thread().nanoTime();
    }

    /** Returns the lock, or empty on timeout. */
    Optional<ClientLock> run() {
        while (true) {
            Optional<ClientLock> lock = tryWithFailover();
            if (lock.isPresent() || !awaitOpportunity()) {
                return lock;
            }
        }
    }

    /**
     * An acquisition with an unknown outcome is not resent, because a late copy would erase the holder's value or take
     * the lock again after its release. Ending its session makes the servers reject it, and a new session starts over.
     */
    private Optional<ClientLock> tryWithFailover() {
        for (int failures = 0; ; failures++) {
            try {
                return tryOnce();
            } catch (UncertainException unknown) {
                discardSession();
                if (failures == cluster.agents().addresses().size()) {
                    throw unknown;
                }
            }
        }
    }

    private void discardSession() {
        Session discarded = session;
        session = null;
        if (discarded != null) {
            Calls.await(discarded.releaseAndDestroy(key));
        }
    }

    private Optional<ClientLock> tryOnce() {
        Session activeSession = session == null || !session.isAlive() ? Session.create(cluster) : session;
        session = activeSession;
        List<Operation> lock = List.of(Operation.lock(key, activeSession.id()));
        AgentResponse response = ClientTransaction.send(cluster, lock);
        if (response.isInvalidSession() || response.status() == 200 && !activeSession.isAlive()) {
            throw new UncertainException(
                    "The session for the lock " + key + " expired while acquiring it. Retry later.");
        }
        if (!ClientTransaction.isCommitted(lock, response)) {
            return Optional.empty();
        }
        // Until the session is handed over, close() ends it if this fails.
        long fence = fence(response);
        session = null;
        Duration waited = cluster.agents().thread().since(startedAt);
        cluster.metrics().report(metrics -> metrics.lockAcquired(key, waited));
        KeyMonitor.start(cluster, key, activeSession);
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
            watch = KeyMonitor.watchHolder(cluster, key).onChange(holders::add).onProblem(problem -> {
                if (problem instanceof RefusedException) {
                    holders.add(UNKNOWN);
                }
            });
        }
        while (true) {
            Duration remaining = timeout.minus(cluster.agents().thread().since(startedAt));
            if (remaining.compareTo(Duration.ZERO) <= 0) {
                return false;
            }
            String holder = pollHolder(free && remaining.compareTo(RETRY_DELAY) > 0 ? RETRY_DELAY : remaining);
            if (UNKNOWN.equals(holder)) {
                return true;
            }
            boolean retry = free && holder == null;
            free = holder == null ? free : holder.isEmpty();
            if (retry || holder != null && free) {
                return true;
            }
        }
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
