package dev.praetor.cli.command.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code lock} with an agent that fails, using a manual clock for the session. */
@Tag("slow")
final class LockOutageTest {

    private static final String READ = "GET /v1/kv/job/.lock";
    private static final String WRITE = "PUT /v1/kv/job/.lock";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final FakeAgent agent = new FakeAgent()
            .respond("GET /v1/agent/self", "{\"Config\":{\"NodeName\":\"n1\"}}")
            .respond("PUT /v1/session/create", "{\"ID\":\"s1\"}")
            .respond("PUT /v1/session/renew/s1", 500, "No known Consul servers")
            .respond(WRITE, "true");

    @AfterEach
    void close() {
        agent.close();
    }

    private CompletableFuture<Integer> begin(String job) {
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        Terminal terminal =
                new Terminal(InputStream.nullInputStream(), out, out, Map.of("CONSUL_HTTP_ADDR", agent.address()));
        return CompletableFuture.supplyAsync(
                () -> new LockCommand()
                        .run(List.of("-verbose", "-monitor-retry=0", "job", job), terminal, clock, timers),
                Thread::startVirtualThread);
    }

    private String output() {
        return output.toString(StandardCharsets.UTF_8);
    }

    private void grant() {
        agent.respond(READ, "[{\"Key\":\"job/.lock\",\"Session\":\"s1\",\"Flags\":" + Mutex.FLAGS + "}]");
        await().until(() -> output().contains("working"));
    }

    private void failTwice(String request) {
        failTwice(request, 500, "No known Consul servers");
    }

    /** Makes a request fail until the command has repeated it. */
    private void failTwice(String request, int status, String error) {
        agent.respond(request, status, error);
        int before = agent.requests().size();
        await().until(() -> agent.requests().stream()
                        .skip(before)
                        .filter(each -> each.startsWith(request))
                        .count()
                >= 2);
    }

    /** The clock stands still, so the command cannot be waiting for a renewal or a deadline. */
    @Test
    void stopsTheJobAsSoonAsTheKeyIsGone() {
        agent.respond(READ, 500, "");
        CompletableFuture<Integer> exit = begin("echo working; exec sleep 120");
        grant();
        agent.respond(READ, 404, "");
        assertThat(exit).succeedsWithin(PATIENCE);
        assertThat(output()).containsSubsequence("Lock lost, killing child", "signal: terminated", "Cleanup succeeded");
    }

    /** The timers do not run, so only the denials can end the lock. */
    @Test
    void stopsTheJobAfterFifteenSecondsOfDeniedReads() {
        agent.respond(READ, 500, "");
        CompletableFuture<Integer> exit = begin("echo working; exec sleep 120");
        grant();
        failTwice(READ, 403, "Permission denied");
        clock.advance(Duration.ofMillis(14_999));
        failTwice(READ, 403, "Permission denied");
        assertThat(output()).doesNotContain("Lock lost");
        clock.advance(Duration.ofMillis(1));
        assertThat(exit).succeedsWithin(PATIENCE);
        assertThat(output()).contains("Lock lost, killing child", "signal: terminated");
    }

    @Test
    void stopsTheJobWhenRenewalsFailAlthoughReadsShowTheLock() {
        agent.respond(READ, 500, "");
        CompletableFuture<Integer> exit = begin("echo working; exec sleep 120");
        grant();
        timers.advance(Duration.ofSeconds(15));
        assertThat(exit).succeedsWithin(PATIENCE);
        assertThat(output()).contains("could not be renewed for 15s", "signal: terminated");
        assertThat(agent.requests().get(1)).contains("\"LockDelay\":\"22s\"");
    }

    @Test
    void skipsTheGracePeriodAfterAPausePastTheDeadline() {
        agent.respond(READ, 500, "");
        CompletableFuture<Integer> exit = begin("trap '' TERM; echo working; exec sleep 120");
        grant();
        clock.advance(Duration.ofSeconds(20));
        timers.advance(Duration.ZERO);
        assertThat(exit).succeedsWithin(PATIENCE);
        assertThat(output()).contains("grace period of 0s", "signal: killed");
    }

    @Test
    void outlastsAnOutageWhileWaitingHoldingAndReleasing(@TempDir Path directory) throws IOException {
        Path running = Files.createFile(directory.resolve("running"));
        agent.respond(READ, 500, "").respond(WRITE, 500, "");
        CompletableFuture<Integer> exit = begin("echo working; while [ -e " + running + " ]; do sleep 0.05; done");
        failTwice(READ);
        grant();
        timers.advance(Duration.ofMillis(14_999));
        failTwice(READ);
        Files.delete(running);
        failTwice(WRITE);
        agent.respond(READ, 404, "").respond(WRITE, "true");
        assertThat(exit).succeedsWithin(PATIENCE).isEqualTo(0);
        assertThat(output()).endsWith("working\nChild terminated, releasing lock\nCleanup succeeded\n");
    }
}
