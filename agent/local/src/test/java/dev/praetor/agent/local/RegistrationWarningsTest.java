package dev.praetor.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.check.CheckTypeCodec;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RegistrationWarningsTest {

    private final LocalState state = new LocalState();
    private final ManualClock clock = new ManualClock();
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void listen() {
        state.listen(new RegistrationWarnings(state, clock, warnings::add));
    }

    private void register(String name) {
        LocalService service = new LocalService(
                new NodeServiceBuilder()
                        .id(name + "-1")
                        .service(name)
                        .port(8080)
                        .build(),
                "",
                Origin.API);
        state.update(snapshot -> snapshot.with(service));
    }

    private void report(String status) {
        LocalCheck check = new LocalCheck(
                new HealthCheckBuilder()
                        .checkId("up")
                        .serviceId("orders-1")
                        .status(status)
                        .build(),
                CheckTypeCodec.ZERO,
                "",
                Origin.API,
                null);
        state.update(snapshot -> snapshot.with(check));
    }

    @Test
    void namesAFailedInstanceWhosePortIsReusedEvenIfItPassesAgain() {
        register("orders");
        List.of("passing", "critical", "passing").forEach(this::report);
        register("billing");
        register("billing");
        assertThat(warnings).singleElement().asString().contains("\"billing-1\"", "port 8080", "\"orders-1\"");
    }

    @Test
    void servicesMayShareAPort() {
        register("orders");
        report("critical");
        register("started-together");
        List.of("passing", "critical", "passing").forEach(this::report);
        clock.advance(Duration.ofMinutes(1));
        register("added-later");
        assertThat(warnings).isEmpty();
    }

    @Test
    void warnsOfANameThatDnsCannotResolve() {
        register("my_service");
        register("com.example.sales");
        assertThat(warnings).singleElement().asString().contains("\"com.example.sales\" will not be discoverable");
    }
}
