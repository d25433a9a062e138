package dev.praetor.mesh.ads;

import static dev.praetor.envoy.resource.ResourceType.LISTENER;

import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceType;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replaces listeners that Envoy rejects with their {@linkplain Resource#fallbacks fallbacks}, until the listeners
 * change. If Envoy rejects those too, the cause lies elsewhere, and the complete listeners apply again. Not thread-safe.
 */
final class ListenerFallbacks {
    private Map<String, Resource> complete = Map.of();
    private @Nullable DeltaResponse unacknowledged;
    private int rejections;
    private String error = "";

    void configure(ProxyConfig config) {
        Map<String, Resource> next = config.set(LISTENER).available();
        if (rejections > 0 && !next.equals(complete)) {
            rejections = 0;
        }
        complete = next;
    }

    /** Records a response with listeners. */
    void sent(DeltaResponse response) {
        unacknowledged = response;
    }

    /** Records a request for listeners, and returns whether other versions are now due. */
    boolean receive(DeltaRequest request) {
        DeltaResponse response = unacknowledged;
        if (response == null || !response.nonce().equals(request.nonce())) {
            return false;
        }
        unacknowledged = null;
        String rejection = request.error();
        if (rejection == null
                || complete.values().stream()
                        .noneMatch(listener ->
                                hasNext(listener) && response.resources().contains(current(listener)))) {
            return false;
        }
        error = rejection;
        rejections++;
        return true;
    }

    /** Returns the configuration to send. */
    ProxyConfig apply(ProxyConfig config) {
        if (rejections == 0) {
            return config;
        }
        ResourceSet set = config.set(LISTENER);
        Map<String, Resource> listeners = new LinkedHashMap<>(set.available());
        listeners.replaceAll((_, listener) -> current(listener));
        Map<ResourceType, ResourceSet> sets = new EnumMap<>(config.sets());
        sets.put(LISTENER, new ResourceSet(listeners, set.unavailable(), set.incomplete(), set.loading()));
        return new ProxyConfig(config.service(), config.policy(), config.intentions(), sets, config.problems());
    }

    /** Returns a message for the proxy's status while a fallback is in use. */
    Optional<String> problem() {
        return rejections > 0 && complete.values().stream().anyMatch(this::hasNext)
                ? Optional.of(
                        "some services accept no connections, because Envoy rejected the complete listener: " + error)
                : Optional.empty();
    }

    private boolean hasNext(Resource listener) {
        return !listener.fallbacks().isEmpty()
                && rejections <= listener.fallbacks().size();
    }

    private Resource current(Resource listener) {
        return rejections > 0 && hasNext(listener) ? listener.fallbacks().get(rejections - 1) : listener;
    }
}
