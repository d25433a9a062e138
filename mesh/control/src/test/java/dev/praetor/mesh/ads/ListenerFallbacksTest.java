package dev.praetor.mesh.ads;

import static dev.praetor.envoy.resource.ResourceType.LISTENER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.proxy.LoadedIntentions;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ListenerFallbacksTest {
    private final DeltaState state = new DeltaState();

    @BeforeEach
    void subscribe() {
        reply("", null);
    }

    @Test
    void servesTheLargestListenerThatEnvoyAccepts() {
        assertThat(publish("first", "all", "most")).containsExactly("all", "most", "few");
        assertThat(publish("second", "all")).containsExactly("all", "most");
        assertThat(state.rejections()).singleElement().asString().endsWith("complete listener: bad all");
        assertThat(publish("second", "all")).isEmpty();
        assertThat(publish("third")).containsExactly("all");
        assertThat(state.rejections()).isEmpty();
    }

    @Test
    void removesAnOutdatedListenerIfNoFallbackHelps() {
        assertThat(publish("allow")).containsExactly("all");
        assertThat(publish("deny", "all", "most", "few"))
                .startsWith("all", "most", "few")
                .contains("removed");
        assertThat(publish("deny")).containsExactly("all");
    }

    /** Responds as an Envoy that rejects the given versions, and returns the versions that it receives. */
    private List<String> publish(String policy, String... rejected) {
        state.configure(config(policy));
        List<String> received = new ArrayList<>();
        for (List<DeltaResponse> due = state.poll(); !due.isEmpty(); due = state.poll()) {
            DeltaResponse response = due.getFirst();
            String version = response.removed().isEmpty()
                    ? response.resources().getFirst().decode().string("stat_prefix")
                    : "removed";
            received.add(version);
            assertThat(received).hasSizeLessThan(10);
            reply(response.nonce(), List.of(rejected).contains(version) ? "bad " + version : null);
        }
        return received;
    }

    private void reply(String nonce, @Nullable String error) {
        state.receive(new DeltaRequest(null, LISTENER.typeUrl(), List.of(), List.of(), Map.of(), nonce, error));
    }

    private static ProxyConfig config(String policy) {
        ListenerBody body = new ListenerBody(body("all").encoded(), List.of(), List.of(body("most"), body("few")));
        Resource listener = Resource.listener(
                        new FixedResource(LISTENER, Message.of("name", "gw")), Message.EMPTY, body)
                .enforcing(policy);
        Map<ResourceType, ResourceSet> sets = new EnumMap<>(ResourceType.class);
        for (ResourceType type : ResourceType.values()) {
            sets.put(
                    type,
                    new ResourceSet(type == LISTENER ? Map.of("gw", listener) : Map.of(), Map.of(), false, false));
        }
        return new ProxyConfig("gw", policy, LoadedIntentions.NONE, sets, List.of());
    }

    private static ListenerBody body(String name) {
        return ListenerBody.of(Message.of("stat_prefix", name));
    }
}
