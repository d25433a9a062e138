package dev.praetor.client.services;

import dev.praetor.client.Check;
import dev.praetor.client.Service;
import dev.praetor.client.json.JsonText;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A service definition as sent to the agent. Immutable.
 *
 * @param checks never empty
 */
record Definition(Service service, String id, List<Check> checks) {

    /** The minimum that agents allow. They look for critical services every 30 seconds. */
    private static final String DEREGISTER_AFTER = "1m";

    /** A heartbeat carries its output in the URL. */
    private static final int MAX_OUTPUT_CHARS = 1_000;

    static Definition of(Service service) {
        List<Check> checks = service.checks().isEmpty() ? List.of(Check.heartbeat(() -> true)) : service.checks();
        // Rejects a check without a target before anything is sent.
        checks.forEach(check -> check.definition(service));
        return new Definition(service, service.id().isEmpty() ? defaultId(service) : service.id(), checks);
    }

    private static String defaultId(Service service) {
        String host = service.address().isEmpty() ? localHostName() : service.address();
        long suffix = service.port() == 0 ? ProcessHandle.current().pid() : service.port();
        return service.name() + "-" + host + "-" + suffix;
    }

    private static String localHostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException unknownHost) {
            return "localhost";
        }
    }

    /** Returns the ID of a check, unique per agent. */
    String checkId(int index) {
        return "service:" + id + ":" + index;
    }

    /** Returns the problem of each check, as far as this process knows. Runs user code. */
    List<Optional<String>> runCheck() {
        return checks.stream().map(Definition::runCheck).toList();
    }

    static Optional<String> runCheck(Check check) {
        try {
            return check.problem().map(Definition::truncate);
        } catch (RuntimeException e) {
            return Optional.of("");
        }
    }

    private static String truncate(String output) {
        return output.length() <= MAX_OUTPUT_CHARS ? output : output.substring(0, MAX_OUTPUT_CHARS);
    }

    /**
     * Returns the body of the registration request.
     *
     * @param results the result of {@link #runCheck}
     * @param reregistration whether this is a re-registration; if so, checks without a role start as passing because
     *     the service is running
     */
    String json(List<Optional<String>> results, boolean reregistration) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("ID", id);
        fields.put("Name", service.name());
        fields.put("Port", service.port());
        fields.put("Address", service.address());
        fields.put("Tags", service.tags());
        fields.put("Meta", service.meta());
        if (service.passingWeight() != 1 || service.warningWeight() != 1) {
            fields.put("Weights", Map.of("Passing", service.passingWeight(), "Warning", service.warningWeight()));
        }
        List<Object> checkDefinitions = new ArrayList<>();
        for (int index = 0; index < checks.size(); index++) {
            checkDefinitions.add(check(index, results.get(index).isEmpty(), reregistration));
        }
        fields.put("Checks", checkDefinitions);
        return JsonText.write(fields);
    }

    private Map<String, Object> check(int index, boolean passing, boolean reregistration) {
        Check check = checks.get(index);
        Map<String, Object> fields = new LinkedHashMap<>();
        Map<String, Object> definition = check.definition(service);
        fields.put("CheckID", checkId(index));
        fields.put("Name", definition.getOrDefault("Name", ""));
        // A healthy database fails the check for its other role indefinitely, and must never be listed in that role.
        boolean selectsRole = definition.containsKey("Role");
        if (!selectsRole) {
            fields.put("DeregisterCriticalServiceAfter", DEREGISTER_AFTER);
        }
        fields.putAll(definition);
        if (passing && !selectsRole && (check.healthy().isPresent() || reregistration)) {
            fields.putIfAbsent("Status", "passing");
        }
        return fields;
    }
}
