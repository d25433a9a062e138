package dev.praetor.agent.local;

import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.base.go.GoQuote;
import dev.praetor.check.CheckDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The warnings about a check ID that two services use. An agent has one check per ID, so the first service loses its
 * check, and may pass although it is dead. Pure.
 *
 * <p>Rejecting the second registration would break applications that restart with a new service ID and a fixed check ID,
 * which Consul allows.
 */
final class SharedCheckIds {

    private SharedCheckIds() {}

    /** Returns the warnings for the configuration files, in the order in which {@link Reconfiguration} applies them. */
    static List<String> inFiles(List<ServiceDefinition> services, List<CheckDefinition> checks) {
        List<Map.Entry<String, String>> uses = new ArrayList<>();
        for (ServiceDefinition service : services) {
            Conversions.serviceCheckIds(service).forEach(id -> uses.add(Map.entry(id, service.effectiveId())));
        }
        checks.forEach(check -> uses.add(Map.entry(check.effectiveId(), check.serviceId())));
        Map<String, String> owners = new HashMap<>();
        List<String> warnings = new ArrayList<>();
        for (Map.Entry<String, String> use : uses) {
            String former = owners.put(use.getKey(), use.getValue());
            if (former != null && !use.getKey().isEmpty() && !former.equals(use.getValue())) {
                warnings.add(warning(use.getKey(), former, use.getValue()));
            }
        }
        return warnings;
    }

    /** Returns the warnings for a registration. */
    static List<String> inChange(LocalSnapshot before, DefinitionChange change) {
        List<String> warnings = new ArrayList<>();
        for (String id : change.checks()) {
            LocalCheck former = before.check(id);
            LocalCheck current = change.after().check(id);
            if (former == null || current == null) {
                continue;
            }
            String owner = current.check().serviceId();
            if (!former.check().serviceId().equals(owner)) {
                warnings.add(warning(id, former.check().serviceId(), owner));
            }
        }
        return warnings;
    }

    private static String warning(String checkId, String former, String current) {
        return "The check ID " + GoQuote.quote(checkId) + " is used twice, so " + describe(former)
                + " loses this check to " + describe(current) + " and may pass although it is down."
                + " Give each check its own ID.";
    }

    private static String describe(String serviceId) {
        return serviceId.isEmpty() ? "the node" : "the service " + GoQuote.quote(serviceId);
    }
}
