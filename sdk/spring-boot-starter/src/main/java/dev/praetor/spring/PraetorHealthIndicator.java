package dev.praetor.spring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.client.PraetorClient;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reports {@code UP} while Praetor has a leader, and otherwise {@code UNKNOWN}, which does not affect the application's
 * status. {@code DOWN} would make an orchestrator restart every application during an outage that they all survive.
 * For the same reason it responds quickly, since a probe that times out also fails. Thread-safe.
 */
final class PraetorHealthIndicator {

    private static final long MAX_WAIT_MILLIS = 200;

    private final PraetorClient client;
    private final ConfigRefresher refresher;

    @GuardedBy("this")
    private @Nullable CompletableFuture<PraetorClient.Status> probe;

    private volatile PraetorClient.@Nullable Status latest;

    PraetorHealthIndicator(PraetorClient client, ConfigRefresher refresher) {
        this.client = client;
        this.refresher = refresher;
    }

    /** A result that does not depend on Actuator's types, whose package differs between Spring Boot versions. */
    record Report(String status, Map<String, Object> details) {}

    Report report() {
        PraetorClient.Status status = status();
        Map<String, Object> details = new LinkedHashMap<>();
        if (status != null) {
            details.put("reachable", status.reachable());
            details.put("address", status.address());
            details.put("leader", status.leader());
            details.put("outageSeconds", status.silence().toSeconds());
        }
        String problem = refresher.problem();
        if (!problem.isEmpty()) {
            details.put("rejectedConfig", problem);
        }
        return new Report(status != null && !status.leader().isEmpty() ? "UP" : "UNKNOWN", details);
    }

    /** Returns the previous result if the agent is slow, or null if there is none. */
    private PraetorClient.@Nullable Status status() {
        try {
            return probe().get(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return latest;
        } catch (ExecutionException | TimeoutException | RuntimeException slowOrClosed) {
            return latest;
        }
    }

    private synchronized CompletableFuture<PraetorClient.Status> probe() {
        if (probe == null || probe.isDone()) {
            probe = client.async(() -> {
                PraetorClient.Status status = client.status();
                latest = status;
                return status;
            });
        }
        return probe;
    }
}
