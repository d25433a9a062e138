package dev.praetor.client.locks;

import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Futures;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.time.ClientThread;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The session that holds one lock. Each lock has its own session, because the servers let a session reacquire a lock it
 * already holds. Thread-safe; renewals run on the client thread.
 *
 * <p>The session counts as expired 15 seconds after the last successful renewal was sent, by the local clock. The
 * servers wait at least that long after receiving the renewal and then apply the lock delay, so no other client can
 * hold the lock while this session reports that it is alive.
 */
final class Session {

    private static final Duration TTL = Duration.ofSeconds(15);
    private static final Duration RENEW_INTERVAL = Duration.ofSeconds(5);
    private static final String SETTINGS =
            "{\"Name\":\"praetor-client\",\"TTL\":\"15s\",\"LockDelay\":\"15s\",\"Behavior\":\"release\"}";

    private final Cluster cluster;
    private final ClientThread thread;
    private final String id;
    private final CompletableFuture<Boolean> expired = new CompletableFuture<>();
    private volatile long renewedAt;

    private Session(Cluster cluster, String id, long createdAt) {
        this.cluster = cluster;
        this.thread = cluster.agents().thread();
        this.id = id;
        this.renewedAt = createdAt;
    }

    /** Creates a session, blocking until the cluster responds. */
    static Session create(Cluster cluster) {
        long now = cluster.agents().thread().nanoTime();
        // Safe to retry: a session whose response was lost expires on its own.
        AgentResponse response = cluster.call(Request.put("/v1/session/create", SETTINGS), RetryPolicy.ALWAYS);
        if (!(response.json() instanceof Map<?, ?> fields && fields.get("ID") instanceof String id)) {
            throw response.toUnreadableException();
        }
        Session session = new Session(cluster, id, now);
        session.thread.execute(() -> {
            session.renewLater();
            session.scheduleExpiryCheck();
        });
        return session;
    }

    String id() {
        return id;
    }

    boolean isAlive() {
        return !expired.isDone() && remainingTtl().compareTo(Duration.ZERO) > 0;
    }

    /** Runs a task when the session expires, or immediately if it already has. */
    void onExpiry(Runnable task) {
        Futures.whenDone(expired, (ignored, failure) -> task.run());
    }

    private Duration remainingTtl() {
        return TTL.minus(thread.since(renewedAt));
    }

    private void renewLater() {
        thread.after(RENEW_INTERVAL, this::renew);
    }

    private void renew() {
        if (expired.isDone()) {
            return;
        }
        long now = thread.nanoTime();
        Request renewal = cluster.inDatacenter(Request.put("/v1/session/renew/" + id, ""));
        Futures.whenDone(cluster.calls().begin(renewal, RetryPolicy.ALWAYS), (response, failure) -> {
            if (response != null && response.status() == 200 && response.json() instanceof List) {
                renewedAt = now;
            } else if (response != null && response.status() == 404) {
                expired.complete(true);
            }
            renewLater();
        });
    }

    private void scheduleExpiryCheck() {
        thread.after(remainingTtl(), this::checkExpiry);
    }

    private void checkExpiry() {
        if (remainingTtl().compareTo(Duration.ZERO) <= 0) {
            expired.complete(true);
        } else if (!expired.isDone()) {
            scheduleExpiryCheck();
        }
    }

    /** Stops renewing the session and starts destroying it. A lock that was released first is available immediately. */
    CompletableFuture<AgentResponse> destroy() {
        expired.complete(true);
        return cluster.calls()
                .begin(cluster.inDatacenter(Request.put("/v1/session/destroy/" + id, "")), RetryPolicy.ALWAYS);
    }
}
