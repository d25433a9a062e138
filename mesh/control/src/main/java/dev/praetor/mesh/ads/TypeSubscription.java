package dev.praetor.mesh.ads;

import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a proxy wants and has of one resource type. Not thread-safe. */
final class TypeSubscription {

    /** The estimated size in bytes of a name's map entries, without its characters. */
    private static final int ENTRY_BYTES = 128;

    private final ResourceType type;
    private final boolean wildcard;
    private final Supplier<Set<String>> awaited;
    private final Set<String> names = new LinkedHashSet<>();
    private final Map<String, Held> held = new HashMap<>();

    /** The names to send even if the proxy has their current version. */
    private final Set<String> resend = new HashSet<>();

    private @Nullable DeltaResponse unacknowledged;

    /** Whether the unacknowledged response has resources that Envoy is waiting for, rather than mere changes. */
    private boolean warming;

    private boolean responded;
    private @Nullable String rejection;

    /** Whether the configuration or the subscription has changed since the last response. */
    private boolean changed;

    /** The set that needs no response, if known. Most events concern one type, so the others skip the comparison. */
    private @Nullable ResourceSet synced;

    /** The cached result of {@link #retainedBytes}; negative if it is outdated. */
    private long retainedBytes = -1;

    /**
     * The version that the proxy has.
     *
     * @param resource {@code null} if it was sent on an earlier stream
     */
    private record Held(String version, @Nullable Resource resource) {}

    /**
     * Creates a subscription from the first request of its type, which decides whether it covers all resources.
     *
     * @param awaited the names that need a response even if their resources do not exist
     */
    TypeSubscription(ResourceType type, DeltaRequest first, Supplier<Set<String>> awaited) {
        this.awaited = awaited;
        this.type = type;
        this.wildcard = first.subscribe().isEmpty();
        first.initialVersions().forEach((name, version) -> held.put(name, new Held(version, null)));
    }

    /** Applies a request and returns whether it accepts the outstanding response. */
    boolean receive(DeltaRequest request) {
        invalidate();
        if (!wildcard) {
            names.addAll(request.subscribe());
            // Envoy may be warming a cluster or listener, which waits for a response even if nothing has changed.
            resend.addAll(request.subscribe());
            changed |= !request.subscribe().isEmpty();
            for (String name : request.unsubscribe()) {
                names.remove(name);
                held.remove(name);
                resend.remove(name);
            }
        }
        DeltaResponse response = unacknowledged;
        if (response == null || !response.nonce().equals(request.nonce())) {
            return false;
        }
        unacknowledged = null;
        rejection = request.error();
        if (rejection != null) {
            // Envoy may have applied any part of the response.
            response.resources().forEach(resource -> resend(resource.name()));
            response.removed().forEach(name -> held.put(name, new Held("", null)));
        }
        return rejection == null;
    }

    ResourceType type() {
        return type;
    }

    void configChanged() {
        changed = true;
    }

    void resend(String name) {
        if (wildcard ? held.containsKey(name) : names.contains(name)) {
            resend.add(name);
            synced = null;
        }
    }

    private void invalidate() {
        synced = null;
        retainedBytes = -1;
    }

    /** Returns the next response and records it as sent, or returns {@code null} if there is nothing to send now. */
    @Nullable
    @SuppressWarnings("ReferenceEquality") // The graph keeps a set's instance until it changes.
    DeltaResponse next(ResourceSet set, boolean withRemovals, Supplier<String> nonce) {
        return set == synced ? null : difference(set, withRemovals, nonce);
    }

    private @Nullable DeltaResponse difference(ResourceSet set, boolean withRemovals, Supplier<String> nonce) {
        // Envoy starts to serve after its first clusters and listeners, so those must be complete.
        if (isBlocked() || (wildcard && !responded && set.loading())) {
            return null;
        }
        List<Resource> updates = updates(set);
        // Envoy unsubscribes from the named resources that it no longer needs.
        List<String> removed = withRemovals && wildcard && !set.incomplete() ? removals(set) : List.of();
        boolean firstIsDue =
                !responded && !set.loading() && (wildcard || !set.available().isEmpty());
        if (updates.isEmpty() && removed.isEmpty() && !firstIsDue) {
            synced = withRemovals || !wildcard ? set : null;
            return null;
        }
        return respond(updates, removed, nonce);
    }

    /** Like {@link #next}, but sends only the awaited resources, and does not wait for those that are loading. */
    @Nullable
    DeltaResponse nextAwaited(ResourceSet set, Supplier<String> nonce) {
        if (isBlocked() || resend.isEmpty()) {
            return null;
        }
        List<Resource> updates = awaited.get().stream()
                .filter(resend::contains)
                .sorted()
                .flatMap(name -> Stream.ofNullable(
                        set.available().containsKey(name) ? set.available().get(name) : substitute(name)))
                .toList();
        return updates.isEmpty() ? null : respond(updates, List.of(), nonce);
    }

    private boolean isBlocked() {
        return unacknowledged != null || (rejection != null && !changed);
    }

    private DeltaResponse respond(List<Resource> updates, List<String> removed, Supplier<String> nonce) {
        responded = true;
        changed = false;
        DeltaResponse response = new DeltaResponse(type, updates, removed, nonce.get());
        sent(response);
        return response;
    }

    /** Records a response as sent. The previous one must have been acknowledged. */
    void sent(DeltaResponse response) {
        invalidate();
        warming = false;
        for (Resource resource : response.resources()) {
            held.put(resource.name(), new Held(resource.version(), resource));
            warming |= resend.remove(resource.name());
        }
        for (String name : response.removed()) {
            held.remove(name);
            resend.remove(name);
        }
        unacknowledged = response;
    }

    private List<Resource> updates(ResourceSet set) {
        List<Resource> updates = new ArrayList<>();
        Set<String> warmingClusters = type == ResourceType.ENDPOINTS && !resend.isEmpty() ? awaited.get() : Set.of();
        for (String name : wildcard ? set.available().keySet() : names) {
            Held last = held.get(name);
            Resource current = set.available().get(name);
            if (current == null) {
                Manifest.Problem problem = set.unavailable().get(name);
                boolean due = problem == null
                        ? warmingClusters.contains(name)
                        : last != null || (type == ResourceType.ENDPOINTS && !problem.waiting());
                current = due ? substitute(name) : null;
            }
            if (current != null
                    && (last == null || !last.version().equals(current.version()) || resend.contains(name))) {
                updates.add(current);
            }
        }
        return updates;
    }

    /**
     * Returns the last version of a missing resource, or an empty resource if the proxy has none. Returns {@code null}
     * if the proxy has a version from an earlier stream, which it should keep.
     */
    private @Nullable Resource substitute(String name) {
        Held last = held.get(name);
        return last != null
                ? last.resource()
                : Resource.of(new FixedResource(type, Message.of(type.nameField(), name)), Message.EMPTY);
    }

    /** Returns the resources that the proxy has. Those from an earlier stream are looked up in the set. */
    Stream<Resource> heldResources(ResourceSet set) {
        return held.entrySet().stream()
                .flatMap(entry -> Stream.ofNullable(
                        entry.getValue().resource() == null
                                ? set.available().get(entry.getKey())
                                : entry.getValue().resource()));
    }

    private List<String> removals(ResourceSet set) {
        List<String> removed = new ArrayList<>();
        for (String name : held.keySet()) {
            if (!set.contains(name)) {
                removed.add(name);
            }
        }
        Collections.sort(removed);
        return removed;
    }

    boolean isUnacknowledged() {
        return unacknowledged != null;
    }

    /** Returns whether the proxy wants a resource that it does not have yet, unless that resource has failed. */
    boolean awaitsNew(ResourceSet set) {
        return (unacknowledged != null && warming)
                || (wildcard && !responded && set.loading())
                || (!set.unavailable().isEmpty()
                        && set.unavailable().entrySet().stream()
                                .anyMatch(entry -> entry.getValue().waiting()
                                        && (wildcard || names.contains(entry.getKey()))
                                        && !held.containsKey(entry.getKey())));
    }

    /** Returns whether the proxy may still be using a version that the set has replaced. */
    boolean isBehind(ResourceSet set) {
        return unacknowledged != null
                || rejection() != null
                || set.loading()
                || set.incomplete()
                || (!set.unavailable().isEmpty()
                        && !Collections.disjoint(
                                held.keySet(), set.unavailable().keySet()));
    }

    /** Returns Envoy's error if it rejected the last response and still wants something of that type. */
    @Nullable
    String rejection() {
        return wildcard || !resend.isEmpty() || unacknowledged != null ? rejection : null;
    }

    /** Estimates the memory that the proxy's requests have made this object hold. */
    long retainedBytes() {
        if (retainedBytes < 0) {
            retainedBytes = countRetainedBytes();
        }
        return retainedBytes;
    }

    private long countRetainedBytes() {
        long bytes = 0;
        for (String name : names) {
            bytes += ENTRY_BYTES + 2L * name.length();
        }
        for (Map.Entry<String, Held> entry : held.entrySet()) {
            if (entry.getValue().resource() == null) {
                bytes += ENTRY_BYTES
                        + 2L
                                * (entry.getKey().length()
                                        + entry.getValue().version().length());
            }
        }
        return bytes;
    }
}
