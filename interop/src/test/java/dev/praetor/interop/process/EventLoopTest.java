package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that no request occupies an event loop for more than a millisecond, which would stall the loop's other
 * clients. Measures the kernel's CPU time for the loop threads, which other processes do not affect. Repeats a request
 * until it is below the limit, because on a busy machine the JIT compiler may take a while to compile its code.
 */
@Tag("slow")
final class EventLoopTest {

    private static final int KEYS = 10_000;
    private static final int INSTANCES = 2_000;
    private static final int BATCH_SIZE = 50;
    private static final int MIN_ATTEMPTS = 20;
    private static final int MAX_ATTEMPTS = 1_000;

    private static final long LIMIT_NANOS = 1_000_000;

    /** Extra allowance for large responses, which are written in chunks interleaved with other work. */
    private static final long LIMIT_NANOS_PER_MEGABYTE = 1_000_000;

    private static TestAgent agent;

    @BeforeAll
    static void fill(@TempDir Path directory) {
        agent = TestAgent.dev(
                directory,
                List.of("-hcl", "telemetry { prometheus_retention_time = \"60s\" }"),
                AgentEnvironment.PRODUCTION);
        for (int first = 0; first < KEYS; first += BATCH_SIZE) {
            write(first, """
                {"KV": {"Verb": "set", "Key": "many/%1$05d", "Value": "eHh4eHh4eHh4eA=="}}\
                """);
        }
        for (int first = 0; first < INSTANCES; first += BATCH_SIZE) {
            write(first, """
                {"Service": {"Verb": "set", "Node": "interop",
                 "Service": {"ID": "s%1$d", "Service": "web", "Tags": ["a", "b"], "Port": %1$d}}}\
                """);
        }
    }

    private static void write(int first, String operation) {
        String operations = IntStream.range(first, first + BATCH_SIZE)
                .mapToObj(operation::formatted)
                .collect(Collectors.joining(",", "[", "]"));
        assertThat(agent.put("/v1/txn", operations).statusCode()).isEqualTo(200);
    }

    @AfterAll
    static void stop() {
        agent.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/kv/many?recurse",
                "/v1/kv/many?keys",
                "/v1/kv/many?keys&separator=1",
                "/v1/catalog/services",
                "/v1/catalog/service/web",
                "/v1/health/service/web?tag=b&passing",
                "/v1/health/service/web?filter=Service.ID==s1",
                "/v1/health/state/any",
                "/v1/internal/ui/nodes",
                "/v1/internal/ui/services",
                "/v1/agent/self",
                "/v1/agent/metrics?format=prometheus",
            })
    void readsDoNotBlockTheLoop(String path) throws IOException {
        assertLoopNotBlocked(200, () -> agent.get(path));
    }

    @Test
    void longPathsDoNotBlockTheLoop() throws IOException {
        assertLoopNotBlocked(404, () -> agent.get("/v1/kv/" + "a/".repeat(3_000) + "?recurse"));
    }

    @Test
    void longFiltersDoNotBlockTheLoop() throws IOException {
        assertLoopNotBlocked(
                200,
                () -> agent.get(
                        "/v1/catalog/service/web?filter=" + "ServiceID==a%20or%20".repeat(200) + "ServiceID==b"));
    }

    @Test
    void writesDoNotBlockTheLoop() throws IOException {
        String value = "x".repeat(400_000);
        assertLoopNotBlocked(200, () -> agent.put("/v1/kv/large", value));
        String tags =
                IntStream.range(0, 3_000).mapToObj(tag -> "\"t" + tag + "\"").collect(Collectors.joining(","));
        assertLoopNotBlocked(
                200, () -> agent.put("/v1/agent/service/register", "{\"Name\": \"tagged\", \"Tags\": [" + tags + "]}"));
    }

    private static void assertLoopNotBlocked(int status, Supplier<HttpResponse<String>> request) throws IOException {
        long min = Long.MAX_VALUE;
        long limit = LIMIT_NANOS;
        long start = loopNanos();
        for (int attempt = 0; attempt < MIN_ATTEMPTS || (attempt < MAX_ATTEMPTS && min >= limit); attempt++) {
            long before = loopNanos();
            HttpResponse<String> response = request.get();
            min = Math.min(min, loopNanos() - before);
            assertThat(response.statusCode()).as(response::body).isEqualTo(status);
            limit = LIMIT_NANOS + LIMIT_NANOS_PER_MEGABYTE * response.body().length() / 1_000_000;
        }
        assertThat(loopNanos())
                .as("CPU time of the threads named http-*, which must include the event loops")
                .isGreaterThan(start);
        assertThat(min).as("nanoseconds on event loops").isLessThan(limit);
    }

    /** Returns the total CPU time of the HTTP server's event loop threads. */
    private static long loopNanos() throws IOException {
        long nanos = 0;
        try (Stream<Path> threads =
                Files.list(Path.of("/proc/" + agent.process().pid() + "/task"))) {
            List<Path> all = threads.toList();
            for (Path thread : all) {
                nanos += loopNanos(thread);
            }
        }
        return nanos;
    }

    private static long loopNanos(Path thread) throws IOException {
        try {
            String name = Files.readString(thread.resolve("comm"));
            boolean loop = name.startsWith("http-") && !name.startsWith("http-worker");
            return loop
                    ? Long.parseLong(
                            Files.readString(thread.resolve("schedstat")).split(" ", 2)[0])
                    : 0;
        } catch (NoSuchFileException threadExited) {
            return 0;
        }
    }
}
