package dev.praetor.embedded;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.table.Table;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats service instances for test assertions. Each line has three tab-separated fields: the service name, the worst
 * check status and a description.
 */
final class Instances {

    private static final List<String> WORST_FIRST = List.of("maintenance", "critical", "warning");

    private Instances() {}

    static String of(StateSnapshot state) {
        List<HealthCheck> checks = rows(state, CatalogTables.CHECKS);
        return rows(state, CatalogTables.SERVICES).stream()
                .map(instance -> line(instance, checks))
                .collect(Collectors.joining("\n"));
    }

    private static <R> List<R> rows(StateSnapshot state, Table<R> table) {
        return state.table(table).rows().prefix(new byte[0]).toList();
    }

    private static String line(ServiceInstance instance, List<HealthCheck> all) {
        NodeService service = instance.service();
        List<HealthCheck> checks = all.stream()
                .filter(check -> check.node().equals(instance.node())
                        && (check.serviceId().isEmpty() || check.serviceId().equals(service.id())))
                .toList();
        String status = WORST_FIRST.stream()
                .filter(candidate ->
                        checks.stream().anyMatch(check -> check.status().equals(candidate)))
                .findFirst()
                .orElse("passing");
        String reasons = checks.stream()
                .filter(check -> !check.status().equals("passing"))
                .map(check ->
                        "; " + check.name() + ": " + check.output().strip().replaceAll("\\s+", " "))
                .collect(Collectors.joining());
        return service.service() + "\t" + status + "\t" + service.id() + " at port " + service.port() + " is " + status
                + reasons;
    }
}
