package dev.praetor.envoy.proxy;

import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The intentions that a proxy enforces. Unlike {@link ProxyIdentity#policy}, they depend on no other input, so they reveal a
 * change while trust bundles, JWT providers or another service's intentions are unavailable.
 *
 * @param services the services that the proxy protects; empty if they are unknown
 * @param rules the intentions of those services for which they have loaded
 */
public record LoadedIntentions(Set<String> services, Map<String, List<IntentionRule>> rules) {
    public static final LoadedIntentions NONE = new LoadedIntentions(Set.of(), Map.of());

    /** The key of a proxy's intentions. It never fails. */
    public record Of(ProxyIdentity proxy) implements Derived<LoadedIntentions> {
        @Override
        public LoadedIntentions compute(Reader reader) {
            List<String> services =
                    ifAvailable(() -> proxy.protectedServices(reader)).orElse(List.of());
            Map<String, List<IntentionRule>> rules = new HashMap<>();
            for (String service : services) {
                ifAvailable(() -> reader.get(new Input.Intentions(service)))
                        .ifPresent(found -> rules.put(service, found));
            }
            return new LoadedIntentions(new HashSet<>(services), rules);
        }

        private static <T> Optional<T> ifAvailable(Supplier<T> read) {
            try {
                return Optional.of(read.get());
            } catch (UnavailableException e) {
                return Optional.empty(); // The listener reports the cause.
            }
        }
    }

    /** Fills in the parts that have not loaded from an earlier value. */
    public LoadedIntentions orElse(LoadedIntentions earlier) {
        if (services.isEmpty()) {
            return earlier;
        }
        if (rules.size() == services.size()) {
            return this;
        }
        Map<String, List<IntentionRule>> known = new HashMap<>(earlier.rules);
        known.keySet().retainAll(services);
        known.putAll(rules);
        return new LoadedIntentions(services, known);
    }

    /** Returns whether a service has been removed since an earlier value, or is known to have other intentions. */
    public boolean supersedes(LoadedIntentions earlier) {
        return !services.containsAll(earlier.services)
                || rules.entrySet().stream()
                        .anyMatch(now ->
                                !now.getValue().equals(earlier.rules.getOrDefault(now.getKey(), now.getValue())));
    }
}
