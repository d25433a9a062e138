package dev.praetor.client.locks;

import dev.praetor.client.Watch;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Futures;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.keys.Entry;
import dev.praetor.client.keys.KeyPath;
import dev.praetor.client.time.ClientThread;
import dev.praetor.client.watch.Visibility;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Expires a holder's session once the lock's key no longer names it. Renewals cannot tell, because a session outlives
 * the deletion or release of its key. Confined to the client thread.
 *
 * <p>Only a consistent read decides. One is sent periodically, and whenever a watch of the key shows another holder. The
 * watch alone would not work: it can deliver a state from before the acquisition, it can hang on a frozen agent while
 * renewals succeed elsewhere, and an agent has too few connections for a client with hundreds of locks.
 *
 * <p>A failed read changes nothing, because the session's deadline covers outages. But a token that can renew the session
 * and cannot read the key would never notice a loss, so denials end the lock after one TTL, as failed renewals do.
 */
final class KeyMonitor {

    private static final System.Logger LOG = System.getLogger("dev.praetor.client");

    /** A lock that is released sooner costs no further request or connection. */
    private static final Duration START_DELAY = Duration.ofSeconds(1);

    private static final Duration READ_INTERVAL = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final ClientThread thread;
    private final String key;
    private final Session session;
    private @Nullable Watch<String> watch;
    private @Nullable Long deniedSince;

    private KeyMonitor(Cluster cluster, String key, Session session) {
        this.cluster = cluster;
        this.thread = cluster.agents().thread();
        this.key = key;
        this.session = session;
    }

    /** Monitors a key that the session has acquired, until the session ends. Thread-safe. */
    static void start(Cluster cluster, String key, Session session) {
        KeyMonitor monitor = new KeyMonitor(cluster, key, session);
        monitor.thread.execute(() -> monitor.thread.after(START_DELAY, monitor::poll));
        session.onExpiry(() -> monitor.thread.execute(monitor::closeWatch));
    }

    /** Watches the session that holds a key, which is empty if the key is free. Listeners must not block. */
    static Watch<String> watchHolder(Cluster cluster, String key) {
        return cluster.watchUncached(
                Request.get(KeyPath.of(key)),
                Runnable::run,
                Visibility.UNFILTERED,
                (response, warnings) -> holder(response));
    }

    private static String holder(AgentResponse response) {
        return Entry.parseAll(response).stream().map(Entry::session).findFirst().orElse("");
    }

    private void poll() {
        if (!session.isAlive()) {
            return;
        }
        thread.after(READ_INTERVAL, this::poll);
        read();
        if (watch == null && cluster.loops().optionalWatches().tryAcquire()) {
            watch = watchHolder(cluster, key).onChange(holder -> {
                if (!holder.equals(session.id())) {
                    read();
                }
            });
        }
    }

    private void read() {
        Request read = cluster.inDatacenter(Request.get(KeyPath.of(key)).with("consistent", ""));
        Futures.whenDone(cluster.calls().begin(read, RetryPolicy.ALWAYS), (response, failure) -> {
            if (response != null) {
                thread.execute(() -> onResponse(response));
            }
        });
    }

    private void onResponse(AgentResponse response) {
        if (response.status() == 403) {
            onDenial(response);
        } else if (response.isMiss() || response.status() == 200 && response.json() instanceof List) {
            deniedSince = null;
            if (!holder(response).equals(session.id())) {
                session.expire();
            }
        }
    }

    private void onDenial(AgentResponse response) {
        if (deniedSince == null) {
            deniedSince = thread.nanoTime();
        } else if (session.isAlive() && thread.since(deniedSince).compareTo(Session.TTL) >= 0) {
            session.expire();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the lock " + key + " is lost because its key cannot be read: " + response.excerpt());
        }
    }

    private void closeWatch() {
        if (watch != null) {
            watch.close();
            cluster.loops().optionalWatches().release();
        }
    }
}
