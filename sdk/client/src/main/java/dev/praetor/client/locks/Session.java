package dev.praetor.client.locks;

import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.Addresses;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Futures;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.keys.KeyPath;
import dev.praetor.client.keys.Operation;
import dev.praetor.client.time.ClientThread;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The session that holds one lock. Each lock has its own session, because the servers let a session reacquire a lock it
 * already holds. Thread-safe; renewals run on the client thread.
 *
 * <p>The servers can end a session at any time after a renewal, for example because its node fails. Its lock then stays
 * unavailable for the lock delay of 15 seconds. So the session counts as alive until 15 seconds after the last
 * successful renewal was sent, by the local clock, and failed renewals are retried until then.
 *
 * <p>A slow agent cannot be told from a frozen one, so a renewal without a response stays open while the next one goes
 * to the next address. A renewal that arrives late only extends the session.
 */
final class Session {

    static final Duration TTL = Duration.ofSeconds(15);
    private static final Duration RENEW_INTERVAL = Duration.ofSeconds(5);
    private static final Duration RETRY_AFTER_SILENCE = Duration.ofSeconds(2);
    private static final Duration RETRY_AFTER_ERROR = Duration.ofMillis(500);
    private static final String SETTINGS =
            "\"Name\":\"praetor-client\",\"TTL\":\"15s\",\"LockDelay\":\"15s\",\"Behavior\":\"release\"";

    /** A client that can renew through another agent must not depend on the health of the first. */
    private static final String NO_NODE_CHECK = ",\"Checks\":[],\"NodeChecks\":[]";

    private final Cluster cluster;
    private final ClientThread thread;
    private final String id;
    private final CompletableFuture<Boolean> expired = new CompletableFuture<>();
    private volatile long renewedAt;
    private ClientThread.Timer nextRenewal = () -> {};

    private Session(Cluster cluster, String id, long createdAt) {
        this.cluster = cluster;
        this.thread = cluster.agents().thread();
        this.id = id;
        this.renewedAt = createdAt;
    }

    /** Creates a session, blocking until the cluster responds. */
    static Session create(Cluster cluster) {
        long now = cluster.agents().thread().nanoTime();
        String body = "{" + SETTINGS + (cluster.agents().addresses().size() > 1 ? NO_NODE_CHECK : "") + "}";
        // Safe to retry: a session whose response was lost holds nothing, and expires on its own.
        AgentResponse response = cluster.call(Request.put("/v1/session/create", body), RetryPolicy.ALWAYS);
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

    /** Stops renewing the session and reports its end, without telling the servers. */
    void expire() {
        expired.complete(true);
    }

    private Duration remainingTtl() {
        return TTL.minus(thread.since(renewedAt));
    }

    private Addresses addresses() {
        return cluster.agents().addresses();
    }

    private void renewLater() {
        schedule(
                RENEW_INTERVAL.minus(thread.since(renewedAt)),
                () -> renew(addresses().latest()));
    }

    private void retryLater(Duration delay, int failedAddress) {
        schedule(delay, () -> {
            addresses().recordFailure(failedAddress);
            cluster.agents().reachability().recordFailure();
            renew(failedAddress + 1);
        });
    }

    private void schedule(Duration delay, Runnable renewal) {
        nextRenewal.cancel();
        nextRenewal = thread.after(delay, () -> {
            if (isAlive()) {
                renewal.run();
            }
        });
    }

    private void renew(int address) {
        long sentAt = thread.nanoTime();
        retryLater(RETRY_AFTER_SILENCE, address);
        ClientThread.Timer retry = nextRenewal;
        Request renewal = cluster.inDatacenter(Request.put("/v1/session/renew/" + id, ""));
        CompletableFuture<AgentResponse> sent =
                cluster.agents().exchanges().send(addresses().get(address), renewal, remainingTtl());
        Futures.whenDone(
                sent,
                (response, failure) -> thread.execute(() -> {
                    if (response != null && response.status() == 200 && response.json() instanceof List) {
                        renewed(address, sentAt);
                    } else if (response != null && isUnknownSession(response)) {
                        expire();
                    } else if (retry.equals(nextRenewal)) {
                        retryLater(RETRY_AFTER_ERROR, address);
                    }
                }));
    }

    /** A proxy's own 404 says nothing about the session. */
    private static boolean isUnknownSession(AgentResponse response) {
        return response.status() == 404 && response.text().startsWith("Session id ");
    }

    private void renewed(int address, long sentAt) {
        if (isAlive() && sentAt - renewedAt > 0) {
            renewedAt = sentAt;
            addresses().recordResponse(address);
            cluster.agents().reachability().recordSuccess();
            renewLater();
        }
    }

    private void scheduleExpiryCheck() {
        thread.after(remainingTtl(), this::checkExpiry);
    }

    private void checkExpiry() {
        if (remainingTtl().compareTo(Duration.ZERO) <= 0) {
            expire();
        } else if (!expired.isDone()) {
            scheduleExpiryCheck();
        }
    }

    /**
     * Releases a lock before destroying the session, which would otherwise trigger the lock delay. Both requests name
     * this session, which is never used again, so the servers ignore a late copy. The result never fails.
     */
    CompletableFuture<Boolean> releaseAndDestroy(String key) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Request release = cluster.inDatacenter(Request.put(KeyPath.of(key), "")
                .with("flags", Long.toString(Operation.LOCK_FLAGS))
                .with("release", id));
        Futures.whenDone(
                cluster.calls().begin(release, RetryPolicy.ALWAYS),
                (response, failure) -> Futures.whenDone(destroy(), (ended, lost) -> done.complete(true)));
        return done;
    }

    /** Stops renewing the session and starts destroying it. A lock that was released first is available immediately. */
    CompletableFuture<AgentResponse> destroy() {
        expire();
        return cluster.calls()
                .begin(cluster.inDatacenter(Request.put("/v1/session/destroy/" + id, "")), RetryPolicy.ALWAYS);
    }
}
