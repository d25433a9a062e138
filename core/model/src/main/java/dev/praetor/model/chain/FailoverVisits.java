package dev.praetor.model.chain;

import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceResolverFailover;
import dev.praetor.model.config.chain.ServiceResolverFailoverTarget;
import dev.praetor.model.config.chain.ServiceResolverRedirect;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets {@link LegacyChainGraph} follow a failover once, instead of once for each of its sources. Not thread-safe.
 *
 * <p>Apart from the datacenter, the validity of a failover depends on its source in only two ways. A peer's service
 * inherits the subset, which is invalid for every subset alike. And a subset is inherited only if the service name has
 * the same case, so the spellings that the resolver itself uses differ from each other and from all the rest.
 */
final class FailoverVisits {

    private record Visit(String resolver, String spelling, String failover, boolean fromSubset) {}

    private final Map<String, Set<String>> spellings = new HashMap<>();
    private final Set<Visit> visits = new HashSet<>();

    /** Returns false if the failover of an equivalent target has been visited. */
    boolean add(Target source, ServiceResolverConfigEntry resolver) {
        Set<String> named = spellings.computeIfAbsent(resolver.name(), _ -> ownSpellings(resolver));
        return visits.add(new Visit(
                resolver.name(),
                named.contains(source.service()) ? source.service() : "",
                failovers(resolver).containsKey(source.subset()) ? source.subset() : "*",
                !source.subset().isEmpty()));
    }

    /** Returns how many failover targets validation may visit again because of additional spellings. */
    static long repeats(ServiceResolverConfigEntry resolver) {
        return Math.max(0, ownSpellings(resolver).size() - 1)
                * namedServices(resolver).count();
    }

    private static Set<String> ownSpellings(ServiceResolverConfigEntry resolver) {

        return namedServices(resolver).filter(resolver.name()::equalsIgnoreCase).collect(Collectors.toSet());
    }

    private static Stream<String> namedServices(ServiceResolverConfigEntry resolver) {
        return Stream.concat(
                Stream.ofNullable(resolver.redirect()).map(ServiceResolverRedirect::service),
                failovers(resolver).values().stream()
                        .flatMap(failover -> Stream.concat(
                                Stream.of(failover.service()),
                                Stream.ofNullable(failover.targets())
                                        .flatMap(List::stream)
                                        .map(ServiceResolverFailoverTarget::service))));
    }

    private static Map<String, ServiceResolverFailover> failovers(ServiceResolverConfigEntry resolver) {
        return Objects.requireNonNullElse(resolver.failover(), Map.of());
    }
}
