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
 * Writes new keys and service instances through every server of both clusters, with plain writes, check-and-set,
 * transactions and registrations. If both clusters accepted writes at once, the one that remains would lack some.
 */
final class KeyWriters implements AutoCloseable {
    /** Starts the name of everything that is written. Nothing changes after it is written. */
    static final String PREFIX = "written";

    private final ScheduledExecutorService threads;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Map<Machine, Long> lastAcknowledged = new ConcurrentHashMap<>();
    private final AtomicLong sequence = new AtomicLong();

    KeyWriters(List<Machine> servers) {
        threads = Executors.newScheduledThreadPool(servers.size());
        for (Machine server : servers) {
            var _ = threads.scheduleWithFixedDelay(() -> write(server), 0, 200, TimeUnit.MILLISECONDS);
        }
    }

    /** Waits for a new write through each server, and checks that each returns every acknowledged write. */
    void verify(List<Machine> servers) {
        long first = sequence.get();
        for (Machine server : servers) {
            eventually(() -> assertThat(lastAcknowledged.get(server))
                    .as("a write through %s", server.name())
                    .isGreaterThan(first));
            Set<String> missing = new HashSet<>(acknowledged);
            // Only a failed request is repeated.
            eventually(() -> missing.removeAll(read(server, "consistent")));
            assertThat(missing)
                    .as("acknowledged writes that %s lacks", server.name())
                    .isEmpty();
        }
    }

    /** Waits until a server's own state has every write that is acknowledged now. */
    void verifyOwnState(Machine server) {
        Set<String> missing = new HashSet<>(acknowledged);
        eventually(() -> {
            missing.removeAll(read(server, "stale"));
            assertThat(missing).as("writes that %s lacks", server.name()).isEmpty();
        });
    }

    /** Returns the strings in the responses, which include the keys and instance IDs. */
    private static Set<String> read(Machine server, String consistency) {
        String json = server.get("/v1/kv/" + PREFIX + "?keys&" + consistency)
                + server.get("/v1/catalog/node-services/" + PREFIX + "?" + consistency);
        return new HashSet<>(List.of(json.split("\"", -1)));
    }

    private void write(Machine server) {
        long number = sequence.incrementAndGet();
        String name = PREFIX + "-" + number;
        List<String> names = List.of(name);
        try {
            HttpResponse<String> response;
            if (number % 16 == 0) {
                response = server.send("PUT", "/v1/catalog/register", """
                    {"Node": "%1$s", "Address": "127.0.0.9", "Service": {"Service": "%1$s", "ID": "%2$s"}}
                    """.formatted(PREFIX, name));
            } else if (number % 3 == 0) {
                names = List.of(name, name + "-twin");
                response = server.send("PUT", "/v1/txn", """
                    [{"KV": {"Verb": "cas", "Key": "%1$s", "Index": 0}}, {"KV": {"Verb": "set", "Key": "%1$s-twin"}}]
                    """.formatted(name));
            } else {
                response = server.send("PUT", "/v1/kv/" + name + (number % 3 == 1 ? "?cas=0" : ""), "");
            }
            if (response.statusCode() == 200) {
                acknowledged.addAll(names);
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
