package dev.praetor.agent.local;

import java.util.Set;

/**
 * The IDs affected by one update of the local state.
 *
 * @param services the services added, replaced or removed
 * @param checks the checks added, replaced or removed
 */
public record LocalChange(Set<String> services, Set<String> checks) {

    public LocalChange {
        services = Set.copyOf(services);
        checks = Set.copyOf(checks);
    }
}
