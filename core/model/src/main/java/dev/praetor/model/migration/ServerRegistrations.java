package dev.praetor.model.migration;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The services and node checks that users have registered on a Consul server. The catalog drops them when it leaves.
 *
 * @param names such as {@code service nomad} or {@code check disk}
 */
public record ServerRegistrations(String server, List<String> names) {
    public static final String ADVICE = "Before you retire a server, move its services and checks to a client agent"
            + " on that machine or to a new server, and point their applications there";

    private static final int SHOWN = 20;

    /** Omits the service and the check that every server has, and the checks that belong to a service. */
    public static ServerRegistrations of(String server, List<NodeService> services, List<HealthCheck> checks) {
        return new ServerRegistrations(
                server,
                Stream.concat(
                                services.stream()
                                        .filter(service -> !service.id().equals("consul"))
                                        .map(service -> "service " + service.service())
                                        .sorted(),
                                checks.stream()
                                        .filter(check -> check.serviceId().isEmpty()
                                                && !check.checkId().equals("serfHealth"))
                                        .map(check -> "check " + check.checkId())
                                        .sorted())
                        .distinct()
                        .toList());
    }

    /** Returns a sentence that names the registrations, or an empty string if there are none. */
    public static String describe(List<ServerRegistrations> servers) {
        String listed = servers.stream()
                .filter(each -> !each.names.isEmpty())
                .map(each -> each.server + " (" + each.shortList() + ")")
                .sorted()
                .collect(Collectors.joining(", "));
        return listed.isEmpty() ? "" : "These registrations disappear when their Consul server leaves: " + listed;
    }

    private String shortList() {
        String first = names.stream().limit(SHOWN).collect(Collectors.joining(", "));
        return names.size() > SHOWN ? first + " and " + (names.size() - SHOWN) + " more" : first;
    }
}
