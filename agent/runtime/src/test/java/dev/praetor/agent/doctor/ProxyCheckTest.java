package dev.praetor.agent.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.connect.ProxyStatus;
import dev.praetor.model.doctor.Observation;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProxyCheckTest {

    private static ProxyStatus proxy(String id, String state) {
        return new ProxyStatus("n1", id, "web", state, List.of(), "", "", null, null);
    }

    private static HealthCheck check(String id, String status) {
        return new HealthCheckBuilder().serviceId(id).status(status).build();
    }

    @Test
    void namesProxiesWhoseConfigurationCannotBeUpdated() {
        List<ProxyStatus> proxies =
                ProxyStatus.STATES.stream().map(state -> proxy(state, state)).toList();

        assertThat(ProxyCheck.of(proxies, List.of(), false))
                .flatExtracting(Observation::subjects)
                .containsExactly("degraded", "rejected");
    }

    @Test
    void namesOnlyHealthyProxiesWithoutAStream() {
        List<ProxyStatus> proxies = List.of(
                proxy("synced", ProxyStatus.SYNCED),
                proxy("stale", ProxyStatus.DISCONNECTED),
                proxy("stopped", ProxyStatus.DISCONNECTED));
        List<HealthCheck> checks = List.of(
                check("synced", "passing"),
                check("stale", "passing"),
                check("stopped", "critical"),
                check("stopped", "passing"));

        assertThat(ProxyCheck.of(proxies, checks, true))
                .extracting(Observation::message)
                .containsExactly("These proxies run but get no configuration from this agent: stale");
        assertThat(ProxyCheck.of(proxies, List.of(), true)).isEmpty();
        assertThat(ProxyCheck.of(proxies, checks, false)).isEmpty();
    }
}
