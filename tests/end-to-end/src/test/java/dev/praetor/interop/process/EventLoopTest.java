package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.TestAgent;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that expensive work never runs on an event loop, where it would stall the loop's other clients. The JDK's
 * flight recorder traces the methods that do such work, and reports the thread of each call.
 */
@Tag("slow")
@Tag("soak")
final class EventLoopTest {

    private static final int KEYS = 10_000;
    private static final int INSTANCES = 2_000;
    private static final int BATCH_SIZE = 50;

    /** Decodes the body and the filter, and calls the handler. */
    private static final String HANDLE = "dev.praetor.agent.http.Dispatcher::invoke";

    private static final String ENCODE = "dev.praetor.agent.http.Dispatcher::toResponse";

    @TempDir
    Path recordings;

    private static TestAgent agent;

    @BeforeAll
    static void fill(@TempDir Path directory) {
        agent = TestAgent.dev(directory, List.of("-hcl", "telemetry { prometheus_retention_time = \"60s\" }"));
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

    @ParameterizedTest
    @CsvSource({
        "/v1/kv/many?recurse, kv.ListEntries",
        "/v1/kv/many?keys, kv.ListKeyNames",
        "/v1/kv/many?keys&separator=1, kv.ListKeyNames",
        "/v1/catalog/services, catalog.ListServices",
        "/v1/catalog/service/web, catalog.ListServiceInstances",
        "/v1/health/service/web?tag=b&passing, catalog.ListCheckServiceNodes",
        "/v1/health/state/any, catalog.ListChecksInState",
        "/v1/internal/ui/nodes, catalog.DumpNodes",
        "/v1/internal/ui/services, catalog.ListAllCheckServiceNodes",
    })
    void listingsAreBuiltAndEncodedOffTheLoop(String path, String query) throws Exception {
        assertOffTheLoop(200, () -> agent.get(path), "dev.praetor.state." + query + "::run", ENCODE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/health/service/web?filter=Service.ID==s1",
                "/v1/agent/self",
                "/v1/agent/metrics?format=prometheus",
            })
    void expensiveHandlersRunOffTheLoop(String path) throws Exception {
        assertOffTheLoop(200, () -> agent.get(path), HANDLE, ENCODE);
    }

    @Test
    void largeRequestsAreHandledOffTheLoop() throws Exception {
        String tags =
                IntStream.range(0, 3_000).mapToObj(tag -> "\"t" + tag + "\"").collect(Collectors.joining(","));
        assertOffTheLoop(
                404,
                () -> agent.get("/v1/kv/" + "a/".repeat(3_000) + "?recurse"),
                "dev.praetor.state.kv.ListEntries::run");
        assertOffTheLoop(200, () -> agent.put("/v1/kv/large", "x".repeat(400_000)), HANDLE);
        assertOffTheLoop(
                200,
                () -> agent.put("/v1/agent/service/register", "{\"Name\": \"tagged\", \"Tags\": [" + tags + "]}"),
                HANDLE);
    }

    @Test
    void smallReadsStayOnTheLoop() throws Exception {
        assertThat(threads(200, () -> agent.get("/v1/kv/many/00001"), HANDLE).get(HANDLE))
                .singleElement()
                .matches(EventLoopTest::isLoop);
    }

    private void assertOffTheLoop(int status, Supplier<HttpResponse<String>> request, String... methods)
            throws Exception {
        assertThat(threads(status, request, methods))
                .containsOnlyKeys(methods)
                .allSatisfy((method, threads) -> assertThat(threads).as(method).noneMatch(EventLoopTest::isLoop));
    }

    private static boolean isLoop(String thread) {
        return thread.startsWith("http-") && !thread.startsWith("http-worker");
    }

    /** Sends a request, and returns the threads that ran each method. */
    private Map<String, List<String>> threads(int status, Supplier<HttpResponse<String>> request, String... methods)
            throws Exception {
        Path file = recordings.resolve("trace.jfr");
        jcmd("JFR.start name=trace settings=none +jdk.MethodTrace#enabled=true +jdk.MethodTrace#filter="
                + String.join(";", methods));
        HttpResponse<String> response = request.get();
        jcmd("JFR.stop name=trace filename=" + file);
        assertThat(response.statusCode()).as(response::body).isEqualTo(status);
        Map<String, List<String>> threads = new HashMap<>();
        for (RecordedEvent call : RecordingFile.readAllEvents(file)) {
            if (call.getEventType().getName().equals("jdk.MethodTrace")) {
                RecordedMethod method = call.getValue("method");
                threads.computeIfAbsent(method.getType().getName() + "::" + method.getName(), _ -> new ArrayList<>())
                        .add(call.getThread().getJavaName());
            }
        }
        Files.delete(file);
        return threads;
    }

    private static void jcmd(String command) throws Exception {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process process = new ProcessBuilder(jcmd, Long.toString(agent.process().pid()), command)
                .redirectErrorStream(true)
                .start();
        String output = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(output).isZero();
    }
}
