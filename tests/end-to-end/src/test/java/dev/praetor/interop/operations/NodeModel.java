package dev.praetor.interop.operations;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The files and registrations that the operator has given one agent. Owned by the test thread. */
final class NodeModel {

    final Map<String, Service> serviceFiles = new TreeMap<>();
    final Map<String, Check> checkFiles = new TreeMap<>();
    final Map<String, Service> services = new TreeMap<>();
    final Map<String, Check> checks = new TreeMap<>();

    /** The tokens that were set through the API. The agent persists them, and they override its files. */
    final Set<String> persistedTokens = new HashSet<>();

    private final Map<String, String> applicationHealth = new HashMap<>();
    private final Map<String, String> results = new HashMap<>();

    /** The TTL checks that have had an update, which survives any restart. */
    private final Set<String> updated = new HashSet<>();

    void register(Service service, boolean replaceChecks) {
        services.put(service.id(), service);
        if (replaceChecks) {
            removeChecks(check -> check.service().equals(service.id())
                    && !check.id().equals(service.check().id()));
        }
        register(service.check());
    }

    /** A check that is registered again keeps its status. */
    void register(Check check) {
        checks.put(check.id(), check);
        results.putIfAbsent(check.id(), check.status());
    }

    void deregisterService(String id) {
        services.remove(id);
        removeChecks(check -> check.service().equals(id));
    }

    void deregisterCheck(String id) {
        removeChecks(check -> check.id().equals(id));
    }

    private void removeChecks(Predicate<Check> removed) {
        checks.values().removeIf(removed);
        results.keySet().retainAll(checks.keySet());
        updated.retainAll(checks.keySet());
    }

    void setMaintenance(String service, boolean enable) {
        if (enable) {
            register(Check.maintenance(service));
        } else {
            deregisterCheck(Check.maintenance(service).id());
        }
    }

    void setHealth(String id, String status) {
        (check(id).isProbe() ? applicationHealth : results).put(id, status);
        updated.add(id);
    }

    /** Applies the files, as both a reload and a start do. They replace API registrations with the same ID. */
    void loadFiles() {
        for (String id : List.copyOf(services.keySet())) {
            if (!existsAfterReload(id)) {
                deregisterService(id);
            }
        }
        removeChecks(check -> check.fromFile() && check.isSeparate() && !checkFiles.containsKey(check.id()));
        serviceFiles.values().forEach(service -> register(service, false));
        checkFiles.values().forEach(this::register);
    }

    boolean existsAfterReload(String id) {
        Service service = services.get(id);
        return serviceFiles.containsKey(id) || (service != null && !service.fromFile());
    }

    /** Applies docs/operate/maintenance/restart.md#when-check-results-are-discarded. */
    void discardResults() {
        for (Check check : checks.values()) {
            if (!updated.contains(check.id())) {
                results.put(check.id(), check.fromFile() ? check.status() : Check.CRITICAL);
            }
        }
    }

    Check check(String id) {
        return requireNonNull(checks.get(id), id);
    }

    String status(Check check) {
        return check.isProbe()
                ? applicationHealth.getOrDefault(check.id(), Check.PASSING)
                : requireNonNull(results.get(check.id()));
    }

    /** Returns the worst status of an instance and its node. */
    String health(Service service) {
        List<String> statuses = checks.values().stream()
                .filter(check -> check.service().isEmpty() || check.service().equals(service.id()))
                .map(this::status)
                .toList();
        return Stream.of(Check.CRITICAL, Check.WARNING)
                .filter(statuses::contains)
                .findFirst()
                .orElse(Check.PASSING);
    }

    boolean supportsSession(String checkId) {
        return checks.containsKey(checkId) && !status(check(checkId)).equals(Check.CRITICAL);
    }

    /** Returns whether an instance's token is in the files, or was when the agent last read them. */
    boolean filesUseTokenOf(String id) {
        return Stream.of(
                        checks.values().stream(),
                        checkFiles.values().stream(),
                        serviceFiles.values().stream().map(Service::check))
                .flatMap(definitions -> definitions)
                .anyMatch(check -> check.fromFile()
                        && check.service().equals(id)
                        && check.token().equals("service"));
    }
}
