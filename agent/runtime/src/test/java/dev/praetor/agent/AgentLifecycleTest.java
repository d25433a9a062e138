package dev.praetor.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.Lifecycle.Start;
import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.config.ConfigFixture;
import dev.praetor.agent.start.StartException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AgentLifecycleTest {

    private final Lifecycle lifecycle = new Lifecycle();
    private final List<String> steps = new ArrayList<>();

    @Test
    void startsByStageThenInRegistrationOrder() throws Exception {
        lifecycle.onStart(Start.JOIN, () -> steps.add("join"));
        lifecycle.onStart(Start.LISTEN, () -> steps.add("dns"));
        lifecycle.onStart(Start.LISTEN, () -> steps.add("http"));
        lifecycle.start();
        assertThat(steps).containsExactly("dns", "http", "join");
    }

    @Test
    void keepsStoppingAfterAFailure() {
        lifecycle.onStop(Stop.RUNTIME, () -> steps.add("timers"));
        lifecycle.onStop(Stop.SERVICES, () -> steps.add("core"));
        lifecycle.onStop(Stop.JOBS, () -> {
            throw new IllegalStateException("broken job");
        });
        lifecycle.onStop(Stop.JOBS, () -> steps.add("job"));
        lifecycle.stop();
        assertThat(steps).containsExactly("job", "core", "timers");
    }

    @Test
    void changesNothingWhenAFeatureRejectsAReload() {
        lifecycle.onReload(_ -> steps.add("tokens"));
        lifecycle.commitReloadWith(_ -> {
            steps.add("definitions");
            return () -> {};
        });
        lifecycle.onValidatedReload(_ -> {
            throw new StartException("bad recursor");
        });
        assertThatThrownBy(() -> lifecycle.reload(ConfigFixture.dev())).hasMessage("bad recursor");
        assertThat(steps).isEmpty();
    }
}
