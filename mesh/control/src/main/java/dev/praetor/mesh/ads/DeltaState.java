package dev.praetor.mesh.ads;

import static dev.praetor.envoy.resource.ResourceType.CLUSTER;
import static dev.praetor.envoy.resource.ResourceType.ENDPOINTS;
import static dev.praetor.envoy.resource.ResourceType.LISTENER;
import static dev.praetor.envoy.resource.ResourceType.ROUTE;
import static dev.praetor.envoy.resource.ResourceType.SECRET;

import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceType;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The delta xDS protocol for one stream, without I/O or time. It queues nothing: each response is the difference
 * between what the proxy has and the newest configuration.
 *
 * <p>Updates are ordered so that Envoy never routes to a cluster that it lacks. Secrets, clusters and endpoints go
 * first. Listeners and routes follow once those are acknowledged, and clusters are removed last. A change of
 * intentions is exempt from this order: Envoy does not acknowledge clusters while any of them is warming. Not
 * thread-safe.
 */
final class DeltaState {

    private final Map<ResourceType, TypeSubscription> subscriptions = new EnumMap<>(ResourceType.class);
    private final IntentionGuard guard = new IntentionGuard();
    private final ListenerFallbacks fallbacks = new ListenerFallbacks();
    private @Nullable ProxyConfig config;
    private int nonces;

    /** Applies a request and returns whether it accepts a response. Unknown types are ignored. */
    boolean receive(DeltaRequest request) {
        ResourceType type = ResourceType.ofTypeUrl(request.typeUrl());
        if (type == LISTENER) {
            TypeSubscription listeners = subscriptions.get(LISTENER);
            guard.receive(request, listeners == null);
            if (listeners != null && fallbacks.receive(request)) {
                listeners.configChanged();
            }
        }
        boolean accepted = type != null
                && subscriptions
                        .computeIfAbsent(type, _ -> new TypeSubscription(type, request, () -> awaited(type)))
                        .receive(request);
        TypeSubscription routes = subscriptions.get(ROUTE);
        if (accepted && type == CLUSTER && routes != null) {
            routes.configChanged(); // Envoy may have rejected a route that overtook its cluster.
        }
        return accepted;
    }

    /** Returns the names without which one of the proxy's clusters or public listeners would never finish warming. */
    private Set<String> awaited(ResourceType type) {
        TypeSubscription parents = subscriptions.get(type == ENDPOINTS ? CLUSTER : LISTENER);
        if (config == null || parents == null || (type != ENDPOINTS && type != ROUTE)) {
            return Set.of();
        }
        return parents.heldResources(config.set(parents.type()))
                .filter(parent -> type == ENDPOINTS
                        || !Resource.policyOf(parent.version()).isEmpty())
                .flatMap(parent -> parent.children().stream())
                .collect(Collectors.toSet());
    }

    /** Sets the configuration to converge on. With {@code null}, the proxy keeps what it has. */
    void configure(@Nullable ProxyConfig next) {
        config = next;
        if (next != null) {
            guard.configure(next);
            fallbacks.configure(next);
        }
        subscriptions.values().forEach(TypeSubscription::configChanged);
    }

    @Nullable
    ProxyConfig config() {
        return config;
    }

    /** Returns the responses to send now, in order. */
    List<DeltaResponse> poll() {
        ProxyConfig current = config == null ? null : fallbacks.apply(config);
        if (current == null) {
            return List.of();
        }
        List<DeltaResponse> responses = orderedUpdates(current);
        TypeSubscription listeners = subscriptions.get(LISTENER);
        DeltaResponse correction = listeners == null ? null : guard.correction(current, this::nextNonce);
        if (listeners != null && correction != null) {
            listeners.sent(correction);
            append(responses, correction);
        }
        // The old public listener keeps serving until the new one has its routes.
        TypeSubscription routes = subscriptions.get(ROUTE);
        DeltaResponse awaitedRoutes = routes == null ? null : routes.nextAwaited(current.set(ROUTE), this::nextNonce);
        if (awaitedRoutes != null) {
            append(responses, awaitedRoutes);
        }
        return responses;
    }

    private List<DeltaResponse> orderedUpdates(ProxyConfig current) {
        List<DeltaResponse> responses = new ArrayList<>();
        // Checked first, so that constantly changing endpoints cannot hold back listeners forever.
        boolean endpointsInFlight = is(ENDPOINTS, TypeSubscription::isUnacknowledged);
        add(responses, current, SECRET, false);
        add(responses, current, CLUSTER, false);
        add(responses, current, ENDPOINTS, false);
        if (endpointsInFlight
                || is(CLUSTER, clusters -> clusters.isUnacknowledged() || clusters.awaitsNew(current.set(CLUSTER)))
                || is(ENDPOINTS, endpoints -> endpoints.awaitsNew(current.set(ENDPOINTS)))) {
            return responses;
        }
        add(responses, current, LISTENER, true);
        add(responses, current, ROUTE, true);
        if (!is(LISTENER, listeners -> listeners.isBehind(current.set(LISTENER)))
                && !is(ROUTE, routes -> routes.isBehind(current.set(ROUTE)))) {
            add(responses, current, CLUSTER, true);
            add(responses, current, ENDPOINTS, true);
            add(responses, current, SECRET, true);
        }
        return responses;
    }

    private boolean is(ResourceType type, Predicate<TypeSubscription> condition) {
        TypeSubscription subscription = subscriptions.get(type);
        return subscription != null && condition.test(subscription);
    }

    private void add(List<DeltaResponse> responses, ProxyConfig current, ResourceType type, boolean withRemovals) {
        TypeSubscription subscription = subscriptions.get(type);
        DeltaResponse response =
                subscription == null ? null : subscription.next(current.set(type), withRemovals, this::nextNonce);
        if (response != null) {
            append(responses, response);
        }
    }

    private void append(List<DeltaResponse> responses, DeltaResponse response) {
        ResourceType type = response.type();
        responses.add(response);
        if (type == LISTENER) {
            guard.sent(response);
            fallbacks.sent(response);
        }
        // Envoy forgets the endpoints of a changed cluster and the routes of a changed listener.
        TypeSubscription children = subscriptions.get(type == CLUSTER ? ENDPOINTS : ROUTE);
        if (children != null) {
            response.resources().forEach(resource -> resource.children().forEach(children::resend));
        }
    }

    private String nextNonce() {
        return HexFormat.of().toHexDigits(++nonces);
    }

    /** Returns whether the proxy has requested its listeners and has acknowledged every response. */
    boolean isAcknowledged() {
        for (TypeSubscription subscription : subscriptions.values()) {
            if (subscription.isUnacknowledged()) {
                return false;
            }
        }
        return subscriptions.containsKey(LISTENER);
    }

    /** Returns a message for each type whose last response Envoy rejected. */
    List<String> rejections() {
        List<String> messages = new ArrayList<>(0);
        for (TypeSubscription subscription : subscriptions.values()) {
            if (subscription.rejection() != null) {
                messages.add("Envoy rejected the " + subscription.type().name().toLowerCase(Locale.ROOT) + " update: "
                        + subscription.rejection());
            }
        }
        fallbacks.problem().ifPresent(messages::add);
        return messages;
    }

    long retainedBytes() {
        long bytes = 0;
        for (TypeSubscription subscription : subscriptions.values()) {
            bytes += subscription.retainedBytes();
        }
        return bytes;
    }
}
