package dev.praetor.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadinessTest {

    private static final HealthCheck DRAIN =
            check("_service_maintenance:web", "critical").build();
    private static final HealthCheck PASSING =
            check("http", "passing").interval("10s").timeout("2s").build();

    private final Readiness readiness = new Readiness("web");

    @Test
    void distrustsASuccessUntilAProbeMustHaveReported() {
        assertThat(readiness.obstacle(List.of(DRAIN, PASSING), Duration.ofSeconds(12)))
                .endsWith("-wait above 13s");
        assertThat(readiness.obstacle(List.of(DRAIN, PASSING), Duration.ofSeconds(13)))
                .isNull();
    }

    @Test
    void assumesTheDefaultTimeoutOfTheCheckType() {
        HealthCheckBuilder check = check("c", "passing").interval("10s");
        assertThat(readiness.obstacle(List.of(check.type("http").build()), Duration.ZERO))
                .endsWith("above 21s");
        assertThat(readiness.obstacle(List.of(check.type("script").build()), Duration.ZERO))
                .endsWith("above 41s");
    }

    @Test
    void trustsASuccessThatFollowsAFailure() {
        assertThat(readiness.obstacle(List.of(DRAIN, check("http", "critical").build()), Duration.ZERO))
                .isNotNull();
        assertThat(readiness.obstacle(List.of(DRAIN, PASSING), Duration.ZERO)).isNull();
    }

    @Test
    void trustsTheEndOfASuspicion() {
        HealthCheck suspicion = check("_suspect:http", "critical").build();
        assertThat(readiness.obstacle(List.of(DRAIN, PASSING, suspicion), Duration.ofHours(1)))
                .isNotNull();
        assertThat(readiness.obstacle(List.of(DRAIN, PASSING), Duration.ZERO)).isNull();
    }

    @Test
    void nodeWaitsForAnAliasOnlyAfterItsDrain() {
        HealthCheck drain = check("_node_maintenance", "critical").serviceId("").build();
        HealthCheck alias = check("sidecar", "critical").type("alias").build();
        assertThat(new Readiness("").obstacle(List.of(drain, alias), Duration.ZERO))
                .isNull();
        assertThat(new Readiness("").obstacle(List.of(alias), Duration.ZERO)).isNotNull();
    }

    private static HealthCheckBuilder check(String id, String status) {
        return new HealthCheckBuilder().checkId(id).serviceId("web").status(status);
    }
}
