package dev.praetor.envoy.resource;

import dev.praetor.envoy.type.Meter;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The names and keys of a proxy's resources. It does not depend on certificates or on the health of instances.
 *
 * @param resources the keys by type and name
 * @param incomplete the types of which some names are unknown because of a problem. A proxy must keep the resources of
 *     these types that it already has
 * @param problems for the proxy's status
 */
public record Manifest(
        Map<ResourceType, Map<String, ResourceKey>> resources, Set<ResourceType> incomplete, List<Problem> problems) {

    /**
     * A setting that was ignored, or a part of the configuration that is missing.
     *
     * @param waiting whether it will resolve itself once an input has loaded
     */
    public record Problem(String message, boolean waiting) {}

    /** Returns the keys of one type in order of their names. */
    public Map<String, ResourceKey> resources(ResourceType type) {
        return resources.getOrDefault(type, Map.of());
    }

    /** Returns this manifest without the resources of one type. */
    public Manifest without(ResourceType type) {
        Map<ResourceType, Map<String, ResourceKey>> rest = new EnumMap<>(ResourceType.class);
        rest.putAll(resources);
        rest.remove(type);
        return new Manifest(Collections.unmodifiableMap(rest), incomplete, problems);
    }

    /** Collects a manifest. Used by one thread. */
    public static final class Builder {

        private static final int ENTRY_BYTES = 64;

        private final Map<ResourceType, Map<String, ResourceKey>> resources = new EnumMap<>(ResourceType.class);
        private final Set<ResourceType> incomplete = EnumSet.noneOf(ResourceType.class);
        private final Set<Problem> problems = new LinkedHashSet<>();

        /** Adds a resource, unless an earlier one has its type and name. */
        public Builder add(ResourceKey key) {
            if (resources.computeIfAbsent(key.type(), _ -> new TreeMap<>()).putIfAbsent(key.name(), key) == null) {
                Meter.charge((long) ENTRY_BYTES + key.name().length());
            }
            return this;
        }

        public Builder addAll(Manifest other) {
            other.resources().values().forEach(keys -> keys.values().forEach(this::add));
            incomplete.addAll(other.incomplete());
            other.problems().forEach(this::report);
            return this;
        }

        /** Replaces every key added so far by one with the same type and name, as extensions do. */
        public Builder replaceAll(UnaryOperator<ResourceKey> replacement) {
            resources.values().forEach(keys -> keys.replaceAll((_, key) -> replacement.apply(key)));
            return this;
        }

        /** Reports a setting that is ignored. */
        public Builder warn(String message) {
            return report(new Problem(message, false));
        }

        public Builder report(Problem problem) {
            if (problems.add(problem)) {
                Meter.charge((long) ENTRY_BYTES + problem.message().length());
            }
            return this;
        }

        /**
         * Runs a step that adds resources. If it fails, the other steps are unaffected.
         *
         * @param subject what the step configures, such as {@code upstream "db"}
         * @param types the types of the resources that the step may add
         */
        public Builder attempt(String subject, Set<ResourceType> types, Runnable step) {
            try {
                step.run();
            } catch (RuntimeException e) {
                UnavailableException cause = UnavailableException.of(e);
                incomplete.addAll(types);
                report(new Problem(subject + ": " + cause.getMessage(), cause.waiting()));
            }
            return this;
        }

        public Manifest build() {
            Map<ResourceType, Map<String, ResourceKey>> copy = new EnumMap<>(ResourceType.class);
            resources.forEach((type, keys) -> copy.put(type, Collections.unmodifiableMap(new TreeMap<>(keys))));
            return new Manifest(Collections.unmodifiableMap(copy), Set.copyOf(incomplete), List.copyOf(problems));
        }
    }
}
