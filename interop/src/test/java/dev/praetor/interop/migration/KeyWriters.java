package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes new keys through every server of both clusters. If both accepted writes at once, the cluster that remains would
 * lack some of the keys.
 */
final class KeyWriters implements AutoCloseable {
    private final ScheduledExecutorService threads;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Map<Machine, Long> lastAcknowledged = new ConcurrentHashMap<>();
    private final AtomicLong sequence = new AtomicLong();

    KeyWriters(List<Machine> servers) {
        threads = Executors.newScheduledThreadPool(servers.size());
        for (Machine server : servers) {
            var _ = threads.scheduleWithFixedDelay(() -> write(server), 0, 50, TimeUnit.MILLISECONDS);
        }
    }

    /** Waits for a new write through each server, and checks that each returns every acknowledged key. */
    void verify(List<Machine> servers) {
        long first = sequence.get();
        for (Machine server : servers) {
            eventually(() -> assertThat(lastAcknowledged.get(server))
                    .as("a write through %s", server.name())
                    .isGreaterThan(first));
            Set<String> missing = new HashSet<>(acknowledged);
            // Only a failed request is repeated.
            eventually(
                    () -> List.of(server.get("/v1/kv/written/?keys&consistent").split("\"", -1))
                            .forEach(missing::remove));
            assertThat(missing)
                    .as("acknowledged keys that %s lacks", server.name())
                    .isEmpty();
        }
    }

    private void write(Machine server) {
        long number = sequence.incrementAndGet();
        String key = "written/" + number;
        try {
            HttpResponse<String> response = server.send("PUT", "/v1/kv/" + key, "");
            if (response.statusCode() == 200) {
                acknowledged.add(key);
                lastAcknowledged.put(server, number);
            }
        } catch (CompletionException ignored) {
            // The server is down, so the write may or may not exist.
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
