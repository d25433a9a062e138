package dev.praetor.agent.local;

import dev.praetor.check.CheckTypeCodec;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.maintenance.MaintenanceChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Critical placeholders for the checks whose files are damaged. Without one, a dead or drained instance would return as
 * passing. Pure.
 *
 * <p>A damaged file keeps only its name, which is a hash of the check's ID. That identifies maintenance mode and checks
 * with a default ID, but no check with a custom ID. A placeholder has the ID of its check, so registering or
 * deregistering that check replaces both the placeholder and the file.
 */
final class DamagedChecks {

    private static final String LOST_REASON = "The reason was lost, because its file in the data directory is damaged.";
    private static final String OUTPUT =
            "The file of this check in the agent's data directory is damaged. Register the service again.";

    private DamagedChecks() {}

    /**
     * Returns the placeholders that a state lacks.
     *
     * @param files the names of the damaged files
     */
    static List<LocalCheck> placeholders(String node, LocalSnapshot state, Set<String> files) {
        if (files.isEmpty()) {
            return List.of();
        }
        List<LocalCheck> candidates = new ArrayList<>();
        candidates.add(placeholder(MaintenanceChecks.ofNode(node, LOST_REASON), ""));
        for (LocalService local : state.services().values()) {
            candidates.add(placeholder(MaintenanceChecks.ofService(node, local.service(), LOST_REASON), ""));
            int maxChecks = state.checksOf(local.id()).size() + files.size();
            for (int position = 0; position <= maxChecks; position++) {
                String id = "service:" + local.id() + (position == 0 ? "" : ":" + position);
                if (files.contains(PrivateFiles.nameOf(id))) {
                    candidates.add(placeholder(serviceCheck(node, local.service(), id), local.token()));
                }
            }
        }
        return candidates.stream()
                .filter(check -> files.contains(PrivateFiles.nameOf(check.id())) && state.check(check.id()) == null)
                .toList();
    }

    private static HealthCheck serviceCheck(String node, NodeService service, String id) {
        return HealthCheckBuilder.from(Conversions.serviceCheck(node, service, CheckTypeCodec.ZERO, 1, 1))
                .checkId(id)
                .status(HealthCheck.CRITICAL)
                .output(OUTPUT)
                .build();
    }

    private static LocalCheck placeholder(HealthCheck check, String token) {
        return new LocalCheck(check, CheckTypeCodec.ZERO, token, Origin.API, null);
    }
}
