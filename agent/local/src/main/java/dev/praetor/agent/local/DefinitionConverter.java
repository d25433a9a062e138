package dev.praetor.agent.local;

import dev.praetor.agent.definition.ConfiguredDefinitionException;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.base.go.GoQuote;
import dev.praetor.check.CheckDefinition;
import dev.praetor.check.CheckDefinitionBuilder;
import dev.praetor.check.CheckType;
import dev.praetor.model.catalog.Exclusions;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.StandIn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Converts definitions to local entries, assigns the ports of their sidecars, and rejects those that this agent cannot
 * run. Changes nothing.
 */
record DefinitionConverter(String node, CheckRunners runners, SidecarSettings sidecars) {

    /** Returns a service, followed by its sidecar if it has one. */
    List<Registration> service(LocalSnapshot state, ServiceDefinition definition, String token, Origin origin) {
        return convert(
                definition,
                token,
                origin,
                id -> ports(state, AssignedPorts.NONE, List.of(definition)).assign(id));
    }

    LocalCheck check(LocalSnapshot state, CheckDefinition definition, String token, Origin origin) {
        LocalService owner = state.service(definition.serviceId());
        if (owner == null && !definition.serviceId().isEmpty()) {
            throw new UnknownServiceException(definition.serviceId());
        }
        CheckType type = definition.type();
        reject(rejection(definition.effectiveId(), type, origin));
        return new LocalCheck(
                Conversions.check(node, definition, owner == null ? null : owner.service(), origin),
                type,
                token,
                origin,
                null);
    }

    /**
     * Applies the configuration files to a state. A service that the servers would reject is skipped with its checks,
     * because Consul starts with it. If it is running, it keeps its previous definition.
     *
     * @param assigned the ports from before a start, or null for a reload, whose state has them
     * @throws ConfiguredDefinitionException if a definition is invalid
     */
    LocalSnapshot configuration(
            LocalSnapshot state,
            @Nullable AssignedPorts assigned,
            List<ServiceDefinition> services,
            List<CheckDefinition> checks) {
        SidecarPorts ports = ports(state, assigned == null ? AssignedPorts.NONE : assigned, services);
        List<Registration> registrations = new ArrayList<>();
        Set<String> skipped = new HashSet<>();
        for (ServiceDefinition service : services) {
            try {
                reject(service.name().isEmpty() ? "Service name missing" : null);
                // A sidecar is skipped with its service, but not the other way around.
                boolean skip = false;
                for (Registration each : convert(service, service.token(), Origin.CONFIG, ports::assign)) {
                    skip |= ServiceRules.rejection(
                                    node,
                                    each.service().service(),
                                    each.checks().size())
                            != null;
                    if (skip) {
                        skipped.add(each.service().id());
                        registrations.addAll(
                                0,
                                Registration.configuredIn(state, each.service().id()));
                    } else {
                        registrations.add(each);
                    }
                }
            } catch (DefinitionRejectedException cause) {
                throw new ConfiguredDefinitionException((assigned == null ? "Failed reloading services: " : "")
                        + "Failed to register service " + GoQuote.quote(service.name()) + ": " + cause.getMessage());
            }
        }
        Set<String> ids = new HashSet<>();
        registrations.forEach(registration -> ids.add(registration.service().id()));
        state.services().values().stream()
                .filter(each -> each.origin() == Origin.API)
                .forEach(each -> ids.add(each.id()));
        skipped.removeAll(ids);
        List<CheckDefinition> kept = checks.stream()
                .filter(check -> !skipped.contains(check.serviceId()))
                .toList();
        validateChecks(ids, kept, assigned == null ? "Failed reloading checks: " : "");
        return Reconfiguration.apply(node, state, registrations, withIds(kept));
    }

    /**
     * Names each check that has only a service ID, because the catalog needs a check ID. Skipping the check instead would
     * leave its service passing.
     */
    private static List<CheckDefinition> withIds(List<CheckDefinition> checks) {
        Map<String, Integer> counts = new HashMap<>();
        List<CheckDefinition> named = new ArrayList<>();
        for (CheckDefinition check : checks) {
            if (check.effectiveId().isEmpty()) {
                String service = check.serviceId();
                String name = "service:" + service + ":unnamed-" + counts.merge(service, 1, Integer::sum);
                named.add(CheckDefinitionBuilder.from(check).name(name).build());
            } else {
                named.add(check);
            }
        }
        return named;
    }

    private void validateChecks(Set<String> ids, List<CheckDefinition> checks, String errorPrefix) {
        for (CheckDefinition check : checks) {
            String reason = rejection(check.effectiveId(), check.type(), Origin.CONFIG);
            if (!check.serviceId().isEmpty() && !ids.contains(check.serviceId())) {
                reason = new UnknownServiceException(check.serviceId()).getMessage();
            } else if (check.effectiveId().isEmpty() && check.serviceId().isEmpty()) {
                reason = "CheckID missing";
            }
            if (reason != null) {
                throw new ConfiguredDefinitionException(errorPrefix + "Failed to register check '" + check.name()
                        + "': " + reason + " " + CheckDefinitionFormat.of(check));
            }
        }
    }

    private SidecarPorts ports(LocalSnapshot state, AssignedPorts assigned, List<ServiceDefinition> definitions) {
        return new SidecarPorts(sidecars.sidecarPorts())
                .reserveAssigned(assigned, definitions)
                .reserveExisting(state.services().values())
                .reserveDefined(definitions);
    }

    private List<Registration> convert(
            ServiceDefinition definition, String token, Origin origin, ToIntFunction<String> ports) {
        List<Registration> registrations = Registration.of(node, definition, token, origin, sidecars, ports);
        for (Registration registration : registrations) {
            registration.checks().forEach(check -> reject(rejection(check.id(), check.type(), origin)));
        }
        return registrations;
    }

    private @Nullable String rejection(String checkId, CheckType type, Origin origin) {
        for (String prefix : List.of(HealthCheck.SUSPICION, StandIn.PREFIX, Exclusions.PREFIX)) {
            // The catalog ignores the case of IDs.
            if (checkId.regionMatches(true, 0, prefix, 0, prefix.length())) {
                return "Check ID " + GoQuote.quote(checkId) + " is reserved; choose one that does not start with "
                        + prefix;
            }
        }
        return runners.rejection(type, origin);
    }

    private static void reject(@Nullable String reason) {
        if (reason != null) {
            throw new DefinitionRejectedException(reason);
        }
    }
}
