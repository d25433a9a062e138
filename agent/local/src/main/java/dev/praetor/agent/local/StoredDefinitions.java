package dev.praetor.agent.local;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The contents of a {@link DefinitionStore}.
 *
 * @param registeredMillis the wall clock time of each service's last registration, where known
 * @param damagedChecks the names of the check files that could not be decoded
 * @param damagedOwners identifies those of them that have a custom ID
 */
public record StoredDefinitions(
        List<LocalService> services,
        List<LocalCheck> checks,
        List<CheckState> states,
        List<SentTags> sentTags,
        Map<String, Long> registeredMillis,
        AssignedPorts ports,
        Set<String> damagedChecks,
        List<CheckOwner> damagedOwners) {

    public StoredDefinitions {
        services = List.copyOf(services);
        checks = List.copyOf(checks);
        states = List.copyOf(states);
        sentTags = List.copyOf(sentTags);
        registeredMillis = Map.copyOf(registeredMillis);
        damagedChecks = Set.copyOf(damagedChecks);
        damagedOwners = List.copyOf(damagedOwners);
    }

    public StoredDefinitions(
            List<LocalService> services, List<LocalCheck> checks, List<CheckState> states, List<SentTags> sentTags) {
        this(services, checks, states, sentTags, Map.of(), AssignedPorts.NONE, Set.of(), List.of());
    }
}
