package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients that compete through two agents: one renews a session that holds a lock, others create sessions and try to
 * take that lock, and all increment a counter with check-and-set. A request may fail during a switch, but it must not
 * have a wrong result. Thread-safe.
 */
final class Contenders {
    private static final String LOCK = "/v1/kv/held-lock";
    private static final String COUNTER = "/v1/kv/" + Probes.BUSY + "-counter";

    private final Machine agent;
    private final String holder;
    private final AtomicInteger attempts = new AtomicInteger();
    private final AtomicInteger increments = new AtomicInteger();
    private final AtomicInteger rejectedRivals = new AtomicInteger();

    Contenders(Machine agent, Machine second, Probes probes) {
        this.agent = agent;
        holder = Machine.field(agent.put("/v1/session/create", "{\"Name\": \"holder\", \"TTL\": \"20s\"}"), "ID");
        assertThat(agent.put(LOCK + "?acquire=" + holder, "")).contains("true");
        agent.put(COUNTER, "0");
        probes.add(
                "renewing the session",
                () -> assertThat(agent.send("PUT", "/v1/session/renew/" + holder, "")
                                .statusCode())
                        .isNotEqualTo(404));
        for (Machine via : List.of(agent, second)) {
            probes.add("a rival on " + via.name(), () -> contend(via));
            probes.add("the counter on " + via.name(), () -> increment(via));
        }
    }

    private void contend(Machine via) {
        HttpResponse<String> created = via.send("PUT", "/v1/session/create", """
            {"Name": "%s-rival", "TTL": "600s", "LockDelay": "1ms"}
            """.formatted(Probes.BUSY));
        if (created.statusCode() != 200) {
            return;
        }
        String session = Machine.field(created.body(), "ID");
        String held = via.send("PUT", LOCK + "?acquire=" + session, "").body().strip();
        assertThat(held).isNotEqualTo("true").doesNotContain("invalid session");
        if (held.equals("false")) {
            rejectedRivals.incrementAndGet();
        }
        String free = "/v1/kv/" + Probes.BUSY + "-lock/" + session;
        assertThat(via.send("PUT", free + "?acquire=" + session, "").body()).doesNotContain("false", "invalid session");
        via.send("PUT", "/v1/session/destroy/" + session, "");
        via.send("DELETE", free, "");
    }

    private void increment(Machine via) throws IOException {
        int acknowledged = increments.get();
        HttpResponse<String> read = via.send("GET", COUNTER + "?consistent", "");
        if (read.statusCode() != 200) {
            assertThat(read.statusCode()).isNotEqualTo(404);
            return;
        }
        JsonNode entry = new ObjectMapper().readTree(read.body()).required(0);
        int value = Integer.parseInt(new String(entry.required("Value").binaryValue(), StandardCharsets.US_ASCII));
        assertThat(value).as("the counter").isBetween(acknowledged, attempts.get());
        attempts.incrementAndGet();
        String index = entry.required("ModifyIndex").asText();
        if (via.send("PUT", COUNTER + "?cas=" + index, String.valueOf(value + 1))
                .body()
                .strip()
                .equals("true")) {
            increments.incrementAndGet();
        }
    }

    /** Checks that the lock has its first holder, and that requests still succeed. */
    void verify(String stage) {
        int counted = increments.get();
        int rivals = rejectedRivals.get();
        eventually(() -> {
            assertThat(increments).as("increments at the stage %s", stage).hasValueGreaterThan(counted);
            assertThat(rejectedRivals).as("rivals at the stage %s", stage).hasValueGreaterThan(rivals);
            agent.put("/v1/session/renew/" + holder, "");
            assertThat(agent.get(LOCK + "?consistent")).contains(holder, "\"LockIndex\":1,");
        });
    }
}
