package dev.praetor.mesh.ads;

import dev.praetor.envoy.proxy.LoadedIntentions;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a proxy from enforcing outdated intentions. A listener that cannot be updated normally keeps its last version,
 * but the public listener may do so only until the intentions change. It is then sent on its own, so that no other
 * resource can block it. If it cannot be built or Envoy rejects it, it is removed. Not thread-safe.
 */
final class IntentionGuard {

    /**
     * Stands for an unknown listener version, because Envoy may have applied any part of a response that it rejected.
     */
    private static final String UNCERTAIN = "";

    /**
     * Stands for a policy that has changed but cannot be computed, because an input is unavailable. It matches no
     * listener's policy, so every listener counts as outdated.
     */
    private static final String SUPERSEDED = "superseded";

    /** The version of each public listener that the proxy may have. */
    private final Map<String, String> enforced = HashMap.newHashMap(1);

    private @Nullable DeltaResponse unacknowledged;

    /** The version that Envoy rejected in a response without other listeners. */
    private String rejectedVersion = "";

    private LoadedIntentions intentions = LoadedIntentions.NONE;

    /** The last policy that was known, or {@link #SUPERSEDED}; empty if there was none. */
    private String policy = "";

    void configure(ProxyConfig config) {
        LoadedIntentions next = config.intentions().orElse(intentions);
        if (!config.policy().isEmpty()) {
            policy = config.policy();
        } else if (next.supersedes(intentions)) {
            policy = SUPERSEDED;
        }
        intentions = next;
    }

    /** Records a request for listeners. */
    void receive(DeltaRequest request, boolean first) {
        if (first) {
            request.initialVersions().forEach(this::accepted);
        }
        DeltaResponse response = unacknowledged;
        if (response == null || !response.nonce().equals(request.nonce())) {
            return;
        }
        unacknowledged = null;
        // A removal cannot fail in Envoy, and is not repeated for a client that rejects it.
        if (request.error() == null || response.resources().isEmpty()) {
            response.resources().forEach(listener -> accepted(listener.name(), listener.version()));
            response.removed().forEach(enforced::remove);
        } else if (response.resources().size() == 1) {
            rejectedVersion = response.resources().getFirst().version();
        } else {
            response.resources().forEach(this::possiblyAccepted);
        }
    }

    private void accepted(String name, String version) {
        if (Resource.policyOf(version).isEmpty()) {
            enforced.remove(name);
        } else {
            enforced.put(name, version);
        }
    }

    private void possiblyAccepted(Resource listener) {
        String sent = Resource.policyOf(listener.version());
        if (!sent.isEmpty()) {
            enforced.merge(
                    listener.name(),
                    listener.version(),
                    (before, _) -> Resource.policyOf(before).equals(sent) ? before : UNCERTAIN);
        }
    }

    /** Records a response with listeners. */
    void sent(DeltaResponse response) {
        unacknowledged = response;
    }

    /** Returns the response that replaces or removes an outdated public listener, if one is due. */
    @Nullable
    DeltaResponse correction(ProxyConfig config, Supplier<String> nonce) {
        if (unacknowledged != null || policy.isEmpty()) {
            return null;
        }
        ResourceSet listeners = config.set(ResourceType.LISTENER);
        for (Map.Entry<String, String> entry : enforced.entrySet()) {
            String name = entry.getKey();
            Resource current = listeners.available().get(name);
            if (Resource.policyOf(entry.getValue()).equals(policy)
                    || (current != null && current.version().equals(entry.getValue()))) {
                continue;
            }
            // A listener that is still waiting is removed too: its certificate may never arrive.
            return current == null || current.version().equals(rejectedVersion)
                    ? new DeltaResponse(ResourceType.LISTENER, List.of(), List.of(name), nonce.get())
                    : new DeltaResponse(ResourceType.LISTENER, List.of(current), List.of(), nonce.get());
        }
        return null;
    }
}
