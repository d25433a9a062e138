package dev.praetor.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.base.log.LogFormat;
import dev.praetor.base.log.LogSystem;
import dev.praetor.build.Ports;
import java.io.ByteArrayOutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/** A closed agent leaves nothing behind in the process. */
class AgentShutdownTest {

    private static final String ID = "11111111-2222-3333-4444-555555555555";

    /** The JVM's carrier threads, and Netty's process-wide thread. */
    private static final List<String> SHARED = List.of("ForkJoinPool-", "VirtualThread-", "globalEventExecutor-");

    private static Agent start(RuntimeConfig config) throws Exception {
        HostContext host = HostContext.system(() -> {}, () -> {}, () -> {}, (_, _) -> {}, LogSystem.current());
        return Agent.start(config, ID, host);
    }

    private static Set<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> SHARED.stream().noneMatch(thread.getName()::startsWith))
                .collect(Collectors.toSet());
    }

    private static int write(int port) throws Exception {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + "/v1/kv/a").toURL().openConnection();
        connection.setRequestMethod("PUT");
        connection.setRequestProperty("Connection", "close");
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    @Test
    void leaksNoThreads() throws Exception {
        int port = Ports.free();
        RuntimeConfig config = AgentTest.config(port, "");
        Set<Thread> before = threads();
        try (Agent _ = start(config)) {
            assertThat(write(port)).isEqualTo(200);
            assertThat(threads()).hasSizeGreaterThan(before.size());
        }
        Set<Thread> remaining = threads();
        remaining.removeAll(before);
        for (Thread thread : remaining) {
            assertThat(thread.join(Duration.ofSeconds(10))).as(thread.getName()).isTrue();
        }
    }

    /** The invalid service is found after the HTTP port has opened, while the server is still starting. */
    @Test
    void releasesPortsAndThreadsWhenStartupFails() throws Exception {
        RuntimeConfig invalid = AgentTest.config(Ports.free(), "{\"service\":{\"port\":80}}");
        Set<Thread> before = threads();
        for (int round = 0; round < 5; round++) {
            assertThatThrownBy(() -> start(invalid)).hasMessageContaining("Service name missing");
        }
        await().pollInSameThread().untilAsserted(() -> assertThat(threads()).isSubsetOf(before));
    }

    /** At that point an election, registrations and the first full sync are still in progress. */
    @Test
    void stopsQuietlyAndReleasesPortsRightAfterStartup() throws Exception {
        RuntimeConfig config = AgentTest.config(Ports.free(), "");
        Queue<Throwable> uncaught = new ConcurrentLinkedQueue<>();
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> uncaught.add(failure));
        LogSystem.Attachment tap = LogSystem.current().attach(Level.WARN, LogFormat.TEXT, log::writeBytes);
        try {
            for (int round = 0; round < 30; round++) {
                Agent agent = start(config);
                agent.close();
                agent.close();
            }
        } finally {
            tap.close();
            Thread.setDefaultUncaughtExceptionHandler(handler);
        }
        assertThat(uncaught).isEmpty();
        assertThat(log.toString(StandardCharsets.UTF_8).lines())
                .allSatisfy(line -> assertThat(line).endsWith("serf: Shutdown without a Leave"));
    }
}
