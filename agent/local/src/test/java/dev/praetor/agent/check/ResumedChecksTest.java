package dev.praetor.agent.check;

import static dev.praetor.model.heartbeat.RestartNotice.WINDOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.local.CheckTypes;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.Registrar;
import dev.praetor.agent.local.ResultFile;
import dev.praetor.agent.local.SavedResult;
import dev.praetor.agent.local.SidecarSettings;
import dev.praetor.agent.local.StoredDefinitions;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.check.CheckSettings;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that resume from the results that their agent saved. */
class ResumedChecksTest {

    private static final NodeIdentity NODE = new NodeIdentity("id", "n", "dc1", "127.0.0.1", Map.of(), Map.of(), null);

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final List<Runnable> probes = new ArrayList<>();

    private LocalState state = new LocalState();

    private static final class NoServers implements Router {
        @Override
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            return Reply.failed(new RpcException("No known Consul servers"));
        }
    }

    private RunningChecks start(String definition, List<SavedResult> results) {
        state = new LocalState();
        DefinitionStore store = DefinitionStore.NONE;
        CheckSettings settings = CheckSettings.DEFAULTS;
        RunningChecks checks = new RunningChecks(
                settings,
                new CheckFactory(
                        settings,
                        NODE,
                        state,
                        store,
                        new NoServers(),
                        () -> "",
                        () -> "",
                        timers,
                        clock,
                        probes::add,
                        new Random(1)));
        new Registrar(NODE, state, checks, store, () -> Reply.of(null), SidecarSettings.DEFAULTS, clock)
                .start(
                        new StoredDefinitions(List.of(), List.of(CheckTypes.local(definition)), List.of(), List.of()),
                        List.of(),
                        List.of(),
                        results,
                        clock.wallMillis() / 1000);
        return checks;
    }

    private List<SavedResult> stop(RunningChecks checks) {
        List<SavedResult> results = List.of(checks.resultOf(check()));
        checks.close();
        return results;
    }

    private LocalCheck check() {
        return state.snapshot().checks().get("x");
    }

    private String after(int seconds) {
        timers.advance(Duration.ofSeconds(seconds));
        return check().check().status() + " " + check().check().output();
    }

    /** Updates a TTL check, and restarts the agent after some seconds, which takes ten more. */
    private void restartTtl(String ttl, int seconds) {
        String definition = "\"TTL\":\"" + ttl + "\"";
        RunningChecks first = start(definition, List.of());
        first.updateTtl("x", "passing", "fine");
        after(seconds);
        List<SavedResult> results = stop(first);
        after(10);
        start(definition, results);
    }

    @Test
    void shortTtlStartsAgain() {
        restartTtl("5s", 4);

        assertThat(after(4)).isEqualTo("passing fine");
        assertThat(after(2)).startsWith("critical TTL expired");
    }

    @Test
    void longTtlKeepsItsDeadline() {
        restartTtl("1h", 600);

        assertThat(after(2985)).isEqualTo("passing fine");
        assertThat(after(10)).startsWith("critical TTL expired");
    }

    @Test
    void expiredTtlKeepsItsOutput() {
        restartTtl("5s", 6);

        assertThat(after(0)).startsWith("critical TTL expired").endsWith("fine").isEqualTo(after(60));
    }

    @Test
    void expiredTtlStartsTheDeregistrationTimeoutAgain() {
        restartTtl("5s", 6);

        after(1);

        assertThat(check().criticalSinceNanos()).isNotNull();
    }

    @Test
    void probeKeepsItsResultAndRunsAtOnce() {
        start(
                "\"TCP\":\"a:1\",\"Interval\":\"1h\"",
                List.of(new SavedResult("x", "", "tcp", "tcp", "warning", "slow", 0)));

        assertThat(after(1)).isEqualTo("warning slow");
        assertThat(probes).hasSize(1);
    }

    @Test
    void resultOfAnotherKindOfCheckIsIgnored() {
        start("\"TTL\":\"1h\"", List.of(new SavedResult("x", "", "tcp", "tcp", "passing", "fine", 0)));

        assertThat(after(0)).isEqualTo("critical ");
    }

    @Test
    void savedResultsAreUsedOnceAndOnlyWithinTheWindow(@TempDir Path directory) throws IOException {
        ResultFile file = new ResultFile(directory);
        List<SavedResult> results = List.of(new SavedResult("x", "web", "ttl", "ttl", "passing", "fine", 7));

        file.save(results, 1000);
        assertThat(file.take(1029, WINDOW)).isEqualTo(results);
        assertThat(file.take(1029, WINDOW)).isEmpty();

        file.save(results, 1000);
        assertThat(file.take(1030, WINDOW)).isEmpty();
        file.save(results, 1000);
        assertThat(file.take(990, WINDOW))
                .as("the clock went back, so the age is unknown")
                .isEmpty();

        Files.writeString(directory.resolve("check-results.json"), "{\"SavedAt\": 10");
        assertThat(file.take(10, WINDOW)).isEmpty();
    }
}
