package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The programs that use one agent, each through its own {@link RequestCounter}. Owned by the test thread.
 *
 * <p>A program whose blocking queries return at once still works, so only its request rate shows the bug. Requests are
 * counted while nothing changes, in a window that lasts until a reference query has timed out ten times. A program may
 * then send twice its baseline, plus one request per timeout.
 *
 * <p>An idle program sends requests only on timers, which a slow machine cannot speed up. It can stretch the window,
 * so the limit grows with the window. It can also delay a program's reaction to the last change into the window, so a
 * program fails only if it exceeds the limit in several windows in a row.
 */
final class Programs implements AutoCloseable {
    private static final int TIMEOUTS = 10;
    private static final int WINDOWS = 3;
    private static final String REFERENCE = "/v1/kv/reference";

    /** The requests of each program, and the window's length as a multiple of the shortest possible one. */
    record Window(Map<String, Integer> requests, double stretch) {}

    private final Applications applications;
    private final Machine agent;
    private final Map<String, Program> programs = new LinkedHashMap<>();
    private final Map<String, RequestCounter> counters = new LinkedHashMap<>();

    Programs(Path directory, Machine agent) {
        this.applications = new Applications(directory);
        this.agent = agent;
        agent.put(REFERENCE, "");
    }

    /** @param kind the key of the agent's {@code ports} block that the program uses */
    void start(String name, String kind, Program.Starter starter) throws IOException {
        RequestCounter counter = new RequestCounter(agent.port(kind));
        counters.put(name, counter);
        programs.put(name, starter.start(applications, counter.port()));
    }

    /** Stores a new value, waits until every program sees it, and returns it. */
    int change() throws IOException {
        int value = applications.startBackend();
        agent.put("/v1/kv/" + Program.KEY, Integer.toString(value));
        // No agent owns this node, so anti-entropy does not undo a restore. The tag changes too, because Traefik
        // watches only tags and checks.
        agent.put("/v1/catalog/register", """
            {"Node": "external", "Address": "127.0.0.1",
             "Service": {"Service": "web", "Port": %1$d, "Tags": ["traefik.enable=true", "v%1$d"]},
             "Check": {"Name": "web", "ServiceID": "web", "Status": "passing"}}
            """.formatted(value));
        for (Program program : programs.values()) {
            program.store(value);
        }
        awaitValue(value);
        return value;
    }

    void awaitValue(int value) {
        programs.forEach((name, program) -> assertThatCode(() -> eventually(() -> program.assertSees(value)))
                .as("%s sees %d", name, value)
                .doesNotThrowAnyException());
    }

    void handOver() throws IOException {
        for (Program program : programs.values()) {
            program.handOver();
        }
    }

    /** Counts the requests in one window, in which each program is used once. */
    private Window measure(String stage, int value) {
        long started = System.nanoTime();
        counters.values().forEach(RequestCounter::reset);
        awaitValue(value);
        String index = referenceIndex("");
        for (int i = 0; i < TIMEOUTS; i++) {
            assertThat(referenceIndex("?wait=1s&index=" + index))
                    .as("the reference query times out")
                    .isEqualTo(index);
        }
        Map<String, Integer> requests = new LinkedHashMap<>();
        counters.forEach((name, counter) -> requests.put(name, counter.reset()));
        double seconds = (System.nanoTime() - started) / 1e9;
        System.out.printf("Requests %s, in %.0f s: %s%n", stage, seconds, requests);
        return new Window(requests, seconds / TIMEOUTS);
    }

    private String referenceIndex(String query) {
        return agent.send("GET", REFERENCE + query, "")
                .headers()
                .firstValue("X-Consul-Index")
                .orElseThrow();
    }

    /** Like {@link #measure}, but first checks that no program has bypassed its counter. */
    Window baseline(int value) {
        counters.forEach((name, counter) ->
                assertThat(counter.reset()).as("requests of " + name).isPositive());
        return measure("on Consul", value);
    }

    /** Returns the programs that keep sending more requests than the baseline allows. */
    List<String> busierThan(Window baseline, String stage, int value) {
        List<String> busy = new ArrayList<>(programs.keySet());
        for (int i = 0; i < WINDOWS && !busy.isEmpty(); i++) {
            Window window = measure(stage, value);
            busy.removeIf(name -> window.requests().getOrDefault(name, 0)
                    <= (2 * baseline.requests().getOrDefault(name, 0) + TIMEOUTS) * window.stretch());
        }
        return busy;
    }

    @Override
    public void close() throws IOException {
        applications.close();
        for (RequestCounter counter : counters.values()) {
            counter.close();
        }
    }
}
