package dev.praetor.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

final class InstanceMetadataTest {

    private final MockEnvironment environment = new MockEnvironment()
            .withProperty("local.server.port", "8080")
            .withProperty("local.management.port", "8080");

    @Test
    void plainApplicationHasNone() {
        environment.withProperty("server.ssl.bundle", "web").withProperty("server.ssl.enabled", "false");
        assertThat(InstanceMetadata.of(environment, Map.of())).isEmpty();
    }

    @Test
    void configuredEntriesOverrideDerivedOnes() {
        environment
                .withProperty("server.ssl.keyStore", "web.p12")
                .withProperty("local.management.port", "9090")
                .withProperty("spring.cloud.loadbalancer.zone", "a");
        assertThat(InstanceMetadata.of(environment, Map.of()))
                .isEqualTo(Map.of("secure", "true", "management-port", "9090", "zone", "a"));
        assertThat(InstanceMetadata.of(environment, Map.of("secure", "false"))).containsEntry("secure", "false");
    }
}
