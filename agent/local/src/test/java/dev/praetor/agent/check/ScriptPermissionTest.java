package dev.praetor.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.local.CheckTypes;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.Registrar;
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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A script check that was registered through the API while script checks were enabled. */
class ScriptPermissionTest {

    private static final ScriptPermission ON = new ScriptPermission(true, false);
    private static final ScriptPermission OFF = new ScriptPermission(false, true);
    private static final NodeIdentity NODE = new NodeIdentity("id", "n", "dc1", "127.0.0.1", Map.of(), Map.of(), null);

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final LocalState state = new LocalState();
    private final LocalCheck script = CheckTypes.local("\"Args\":[\"true\"],\"Interval\":\"10s\"");

    private static final class NoServers implements Router {
        @Override
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            return Reply.failed(new RpcException("No known Consul servers"));
        }
    }

    /** Starts an agent's checks with a persisted script check. */
    private RunningChecks restarted(boolean scripts) {
        CheckSettings defaults = CheckSettings.DEFAULTS;
        CheckSettings settings = new CheckSettings(
                scripts,
                false,
                defaults.outputMaxSize(),
                defaults.discardOutput(),
                defaults.deregisterIntervalMinimum(),
                defaults.reapInterval(),
                defaults.earlyProbes(),
                defaults.tls());
        CheckFactory factory = new CheckFactory(
                settings,
                NODE,
                state,
                DefinitionStore.NONE,
                new NoServers(),
                () -> "",
                () -> "",
                timers,
                clock,
                task -> {},
                new Random(1));
        RunningChecks checks = new RunningChecks(settings, factory);
        new Registrar(
                        NODE,
                        state,
                        checks,
                        DefinitionStore.NONE,
                        () -> Reply.of(null),
                        SidecarSettings.DEFAULTS,
                        new ManualClock())
                .start(
                        new StoredDefinitions(List.of(), List.of(script), List.of(), List.of()),
                        List.of(),
                        List.of(),
                        List.of(),
                        0);
        return checks;
    }

    private String statusAndOutput() {
        LocalCheck current = state.snapshot().checks().get("x");
        return current.check().status() + " " + current.check().output();
    }

    @Test
    void doesNotRunAfterARestartWithoutScripts() {
        assertThat(restarted(false).monitors()).isZero();
        assertThat(statusAndOutput()).startsWith("critical Scripts are disabled on this agent from remote calls");
        assertThat(state.snapshot().checks().get("x").criticalSinceNanos()).isNull();
    }

    @Test
    void stopsAndResumesOnReload() {
        RunningChecks checks = restarted(true);
        checks.scripts(OFF);
        checks.applyPermission(ON, state.snapshot().checks().values());
        assertThat(checks.monitors()).isZero();
        assertThat(statusAndOutput()).contains("Scripts are disabled");
        timers.advance(Duration.ofMinutes(1));
        checks.scripts(ON);
        checks.applyPermission(OFF, state.snapshot().checks().values());
        assertThat(checks.monitors()).isEqualTo(1);
    }
}
