package dev.praetor.agent.local;

import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.base.go.GoQuote;
import dev.praetor.check.CheckDefinition;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Handles a check ID that two services use. An agent has one check per ID, and as in Consul, the later registration gets
 * it. The first service keeps its check under a generated ID, or it would pass although it is dead. Pure.
 *
 * <p>Rejecting the second registration would break applications that restart with a new service ID and a fixed check ID,
 * which Consul allows.
 */
final class SharedCheckIds {

    private SharedCheckIds() {}

    /**
     * Adds a check, which replaces its owner's check with that ID.
     *
     * @param before has the replaced check, whose result is kept
     */
    static LocalSnapshot add(LocalSnapshot state, LocalCheck check, LocalSnapshot before) {
        String owner = check.check().serviceId();
        String formerId = generatedId(check.id(), owner);
        LocalCheck replaced = before.check(check.id());
        if (replaced == null || isDisplaced(replaced, check)) {
            replaced = ofOwner(before.check(formerId), owner);
        }
        LocalSnapshot next = ofOwner(state.check(formerId), owner) == null ? state : state.withoutCheck(formerId);
        LocalCheck holder = state.check(check.id());
        if (holder != null && isDisplaced(holder, check)) {
            next = add(next, renamed(holder), next);
        }
        return next.with(check.replacing(replaced));
    }

    /** Returns whether one service's check must make way for another owner's. A drain exists only under its own ID. */
    static boolean isDisplaced(LocalCheck holder, LocalCheck newcomer) {
        String owner = holder.check().serviceId();
        return !owner.isEmpty()
                && !holder.isMaintenance()
                && !owner.equals(newcomer.check().serviceId());
    }

    static boolean changesOwner(@Nullable LocalCheck holder, @Nullable LocalCheck newcomer) {
        return holder != null
                && newcomer != null
                && ofOwner(holder, newcomer.check().serviceId()) == null;
    }

    /** Returns a displaced check under its generated ID. */
    static LocalCheck renamed(LocalCheck local) {
        HealthCheck check = HealthCheckBuilder.from(local.check())
                .checkId(generatedId(local.id(), local.check().serviceId()))
                .build();
        return local.as(check);
    }

    private static String generatedId(String checkId, String serviceId) {
        return "service:" + serviceId + ":shared:" + checkId;
    }

    private static @Nullable LocalCheck ofOwner(@Nullable LocalCheck check, String serviceId) {
        return check != null && check.check().serviceId().equals(serviceId) ? check : null;
    }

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
        String outcome = former.isEmpty()
                ? "the node loses this check to " + describe(current)
                : describe(current) + " gets it, and the check of " + describe(former) + " becomes "
                        + GoQuote.quote(generatedId(checkId, former));
        return "The check ID " + GoQuote.quote(checkId) + " is used twice, so " + outcome
                + ". Give each check its own ID.";
    }

    private static String describe(String serviceId) {
        return serviceId.isEmpty() ? "the node" : "the service " + GoQuote.quote(serviceId);
    }
}
