package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorException;
import dev.praetor.client.Watch;
import dev.praetor.testing.PraetorTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

@PraetorTest
class FeatureFlagsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void reloadsFlagsAndKeepsThemWhenAnUpdateIsInvalid(PraetorClient client) {
        List<PraetorException> problems = new CopyOnWriteArrayList<>();
        try (Watch<FeatureFlags.Flags> flags = FeatureFlags.watch(client).onProblem(problems::add)) {
            assertThat(flags.current().usesNewCheckout("bob")).isFalse();

            client.keys().putAll(Map.of("shop/flags/dark_mode", "true", "shop/flags/beta-users", "alice,bob"));
            await().atMost(TIMEOUT).until(() -> flags.current().darkMode());
            assertThat(flags.current().usesNewCheckout("bob")).isTrue();

            client.keys().put("shop/flags/checkout_percent", "250");
            await().atMost(TIMEOUT).until(() -> !problems.isEmpty());
            assertThat(problems.get(0)).hasMessageContaining("between 0 and 100");
            assertThat(flags.current()).isEqualTo(new FeatureFlags.Flags(true, 0, List.of("alice", "bob")));
        }
    }
}
