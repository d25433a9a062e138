package dev.praetor.cli.command.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import dev.praetor.model.feature.FeatureUsage;
import dev.praetor.model.feature.FeatureUsageCodec;
import dev.praetor.model.wire.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FeatureUsedCommandTest {
    private static CommandResult run(String response) {
        try (FakeAgent agent = new FakeAgent().respond("GET /v1/praetor/features", response)) {
            return agent.run("operator", "feature", "used");
        }
    }

    private static String list(String... names) {
        byte[] json = JsonWriter.encode(FeatureUsage.of(List.of(names)), FeatureUsageCodec.INSTANCE);
        return run(new String(json, StandardCharsets.UTF_8)).out();
    }

    @Test
    void theNewestFeatureLimitsTheDowngrade() {
        assertThat(list("mesh", "version-5", "join")).isEqualTo("""
            Cluster version: 5

            Since    Feature
            0.10.0   version-5
            0.9.0    join
            0.9.0    mesh

            Oldest release with all of these features: 0.10.0
            """);
        assertThat(list("mesh", "of-a-later-release")).endsWith(": unknown\n");
    }

    @Test
    void failsIfTheResponseIsNotAnObject() {
        CommandResult result = run("[]");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.error()).contains("runs Consul");
    }
}
