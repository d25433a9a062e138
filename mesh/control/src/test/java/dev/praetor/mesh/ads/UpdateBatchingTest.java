package dev.praetor.mesh.ads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.proxy.LoadedIntentions;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.intention.IntentionBuilder;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class UpdateBatchingTest {

    private static final long DELAY = UpdateBatching.DELAY.toNanos();
    private static final LoadedIntentions OPEN = new LoadedIntentions(Set.of("web"), Map.of("web", List.of()));
    private static final IntentionRule DENY = IntentionRule.of(
            new IntentionBuilder().sourceName("mallory").action("deny").build());
    private static final LoadedIntentions DENYING = new LoadedIntentions(Set.of("web"), Map.of("web", List.of(DENY)));
    private static final ProxyConfig APPLIED = config("open", OPEN, Map.of());

    private final UpdateBatching batching = new UpdateBatching(0);

    private static ProxyConfig config(
            String policy, LoadedIntentions intentions, Map<ResourceType, ResourceSet> changed) {
        Map<ResourceType, ResourceSet> sets = new EnumMap<>(ResourceType.class);
        for (ResourceType type : ResourceType.values()) {
            sets.put(type, changed.getOrDefault(type, new ResourceSet(Map.of(), Map.of(), false, false)));
        }
        return new ProxyConfig("web", policy, intentions, sets, List.of());
    }

    private static Map<ResourceType, ResourceSet> change(ResourceType type) {
        return Map.of(type, new ResourceSet(Map.of(), Map.of(), true, false));
    }

    private static ProxyConfig denying() {
        return config("denying", DENYING, change(ResourceType.LISTENER));
    }

    @Test
    void sendsALoneChangeOfIntentionsAtOnce() {
        assertThat(batching.mustWait(APPLIED, denying(), 0)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(ResourceType.class)
    void collectsOtherLoneChangesOnlyIfTheyDrainConnections(ResourceType type) {
        assertThat(batching.mustWait(APPLIED, config("open", OPEN, change(type)), 0))
                .isEqualTo(type == ResourceType.LISTENER || type == ResourceType.CLUSTER);
    }

    @Test
    void collectsAListenerWhosePolicyChangesWithoutItsIntentions() {
        assertThat(batching.mustWait(APPLIED, config("other", OPEN, change(ResourceType.LISTENER)), 0))
                .isTrue();
    }

    @Test
    void collectsIntentionsWhoseListenerLacksAnInput() {
        var missing = new Manifest.Problem("unknown JWT provider", false);
        assertThat(batching.mustWait(
                        APPLIED, new ProxyConfig("web", "", DENYING, denying().sets(), List.of(missing)), 0))
                .isTrue();
    }

    @Test
    void collectsOnlyTheFirstHttpPermissionsOfAService() {
        assertThat(batching.mustWait(APPLIED, withPermission("allow"), 0)).isTrue();
        assertThat(batching.mustWait(withPermission("allow"), withPermission("deny"), 0))
                .isFalse();
    }

    private static ProxyConfig withPermission(String action) {
        IntentionRule rule = IntentionRule.of(new IntentionBuilder()
                .sourceName("api")
                .permissions(List.of(new IntentionPermission(action, null, null)))
                .build());
        return config(
                action,
                new LoadedIntentions(Set.of("web"), Map.of("web", List.of(rule))),
                change(ResourceType.LISTENER));
    }

    @Test
    void collectsChangesUntilTheProxyHasBeenQuietForTheDelay() {
        assertThat(batching.mustWait(APPLIED, denying(), 0)).isFalse();
        assertThat(batching.mustWait(APPLIED, denying(), DELAY - 1)).isTrue();
        batching.sent(2 * DELAY);
        assertThat(batching.mustWait(APPLIED, denying(), 3 * DELAY - 1)).isTrue();
        assertThat(batching.mustWait(APPLIED, denying(), 3 * DELAY)).isFalse();
    }

    @Test
    void endpointsNeitherWaitNorDelayOtherChanges() {
        ProxyConfig endpoints = config("open", OPEN, change(ResourceType.ENDPOINTS));
        assertThat(batching.mustWait(APPLIED, endpoints, 0)).isFalse();
        assertThat(batching.mustWait(APPLIED, denying(), 0)).isFalse();
        assertThat(batching.mustWait(APPLIED, endpoints, 0)).isFalse();
    }
}
