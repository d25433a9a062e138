package dev.praetor.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.local.ExposedPorts;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.SidecarSettings;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckType;
import dev.praetor.check.CheckTypeBuilder;
import dev.praetor.check.ProbeBuilder;
import dev.praetor.check.Prober;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.ExposeConfig;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import org.junit.jupiter.api.Test;

class ExposableProberTest {

    @Test
    void probesThroughTheProxyOnlyWhileItExposesChecks() throws InterruptedException {
        LocalState state = new LocalState();
        state.listen(new ExposedPorts(state, SidecarSettings.DEFAULTS.exposePorts()));
        CheckType type = new CheckTypeBuilder()
                .probe(new ProbeBuilder().http("http://localhost:81/up").build())
                .build();
        LocalCheck check = new LocalCheck(
                new HealthCheckBuilder().checkId("c").serviceId("web").build(), type, "", Origin.API, null);
        NodeService proxy = new NodeServiceBuilder()
                .id("p")
                .kind("connect-proxy")
                .proxy(new ConnectProxyConfigBuilder()
                        .destinationServiceId("web")
                        .expose(new ExposeConfig(true, null))
                        .build())
                .build();
        Prober prober = new ExposableProber(
                check, state, route -> () -> CheckResult.passing(route.probe().http()));

        state.update(snapshot -> snapshot.with(check).with(new LocalService(proxy, "", Origin.API)));
        assertThat(prober.probe().output()).isEqualTo("http://127.0.0.1:21500/up");

        state.update(snapshot -> snapshot.withoutService("p"));
        assertThat(prober.probe().output()).isEqualTo("http://localhost:81/up");
    }
}
