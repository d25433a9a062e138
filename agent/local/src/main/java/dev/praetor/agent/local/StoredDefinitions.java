package dev.praetor.agent.local;

import java.util.List;
import java.util.Map;

/**
 * The contents of a {@link DefinitionStore}.
 *
 * @param registeredMillis the wall clock time of each service's last registration, where known
 */
public record StoredDefinitions(
        List<LocalService> services,
        List<LocalCheck> checks,
        List<CheckState> states,
        List<SentTags> sentTags,
        Map<String, Long> registeredMillis,
        AssignedPorts ports) {

    public StoredDefinitions {
        services = List.copyOf(services);
        checks = List.copyOf(checks);
        states = List.copyOf(states);
        sentTags = List.copyOf(sentTags);
        registeredMillis = Map.copyOf(registeredMillis);
    }

    public StoredDefinitions(
            List<LocalService> services, List<LocalCheck> checks, List<CheckState> states, List<SentTags> sentTags) {
        this(services, checks, states, sentTags, Map.of(), AssignedPorts.NONE);
    }

    public StoredDefinitions withPorts(AssignedPorts others) {
        return new StoredDefinitions(services, checks, states, sentTags, registeredMillis, others);
    }
}
