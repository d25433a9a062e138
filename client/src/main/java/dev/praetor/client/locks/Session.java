package dev.praetor.client.locks;

import dev.praetor.client.core.Cluster;
import dev.praetor.client.http.Answer;
import dev.praetor.client.http.Futures;
import dev.praetor.client.http.Repeat;
import dev.praetor.client.http.Request;
import dev.praetor.client.time.ClientThread;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * What holds one lock: it lives as long as it is renewed. Each lock has its own, because a cluster gives a lock again
 * to the session that has it. Thread-safe; renewed on the client's thread.
 *
 * <p>It counts as dead 15 seconds after the last renewal that succeeded was sent, by our clock. A cluster waits at
 * least that long from the arrival, and then for the lock delay, so nobody else has the lock while this says that it
 * lives.
 */
final class Session {

    private static final Duration TTL = Duration.ofSeconds(15);
    private static final Duration BETWEEN_RENEWALS = Duration.ofSeconds(5);
    private static final String SETTINGS =
            "{\"Name\":\"praetor-client\",\"TTL\":\"15s\",\"LockDelay\":\"15s\",\"Behavior\":\"release\"}";

    private final Cluster cluster;
    private final ClientThread thread;
    private final String id;
    private final CompletableFuture<Boolean> dead = new CompletableFuture<>();
    private volatile long renewedAt;

    private Session(Cluster cluster, String id, long createdAt) {
        this.cluster = cluster;
        this.thread = cluster.agents().thread();
        this.id = id;
        this.renewedAt = createdAt;
    }

    /** Makes a session; waits for the cluster. */
    static Session create(Cluster cluster) {
        long now = cluster.agents().thread().nanoTime();
        // One whose answer is lost ends by itself.
        Answer answer = cluster.call(Request.put("/v1/session/create", SETTINGS), Repeat.ALWAYS);
        if (!(answer.json() instanceof Map<?, ?> fields && fields.get("ID") instanceof String id)) {
            throw answer.unreadable();
        }
        Session session = new Session(cluster, id, now);
        session.thread.execute(() -> {
            session.renewLater();
            session.lookLater();
        });
        return session;
    }

    String id() {
        return id;
    }

    boolean isAlive() {
        return !dead.isDone() && left().compareTo(Duration.ZERO) > 0;
    }

    /** Runs a task when it is dead, or at once if it is. */
    void onDeath(Runnable task) {
        Futures.whenDone(dead, (yes, failure) -> task.run());
    }

    private Duration left() {
        return TTL.minus(thread.since(renewedAt));
    }

    private void renewLater() {
        thread.after(BETWEEN_RENEWALS, this::renew);
    }

    private void renew() {
        if (dead.isDone()) {
            return;
        }
        long now = thread.nanoTime();
        Request renewal = cluster.there(Request.put("/v1/session/renew/" + id, ""));
        Futures.whenDone(cluster.calls().begin(renewal, Repeat.ALWAYS), (answer, failure) -> {
            if (answer != null && answer.status() == 200 && answer.json() instanceof List) {
                renewedAt = now;
            } else if (answer != null && answer.status() == 404) {
                dead.complete(true);
            }
            renewLater();
        });
    }

    private void lookLater() {
        thread.after(left(), this::look);
    }

    private void look() {
        if (left().compareTo(Duration.ZERO) <= 0) {
            dead.complete(true);
        } else if (!dead.isDone()) {
            lookLater();
        }
    }

    /** Renews it no more, and begins to destroy it; its lock is free at once if it was released before. */
    CompletableFuture<Answer> end() {
        dead.complete(true);
        return cluster.calls().begin(cluster.there(Request.put("/v1/session/destroy/" + id, "")), Repeat.ALWAYS);
    }
}
