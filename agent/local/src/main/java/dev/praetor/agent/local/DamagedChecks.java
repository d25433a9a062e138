package dev.praetor.agent.local;

import dev.praetor.check.CheckTypeCodec;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.maintenance.MaintenanceChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Critical placeholders for the checks whose files are damaged. Without one, a dead or drained instance would return as
 * passing. Pure.
 *
 * <p>A damaged file keeps only its name, which is a hash of the check's ID. That identifies maintenance mode and checks
 * with a default ID. Every other check has a {@link CheckOwner}. A placeholder has the ID of its check, so registering or
 * deregistering that check replaces both the placeholder and the file.
 */
final class DamagedChecks {

    private static final String LOST_REASON = "The reason was lost, because its file in the data directory is damaged.";
    private static final String OUTPUT =
            "The file of this check in the agent's data directory is damaged. Register the service or check again.";

    private static final Pattern POSITION = Pattern.compile("[1-9][0-9]*");

    private DamagedChecks() {}

    /** Returns whether a check's damaged file could be identified only by a {@link CheckOwner}. */
    static boolean needsOwner(LocalCheck check) {
        String defaultId = "service:" + check.check().serviceId();
        return !check.isMaintenance() && !check.id().equals(defaultId) && !isNumbered(check.id(), defaultId + ":");
    }

    private static boolean isNumbered(String id, String prefix) {
        return id.startsWith(prefix)
                && POSITION.matcher(id.substring(prefix.length())).matches();
    }

    /** Returns the placeholders that a state lacks. */
    static List<LocalCheck> placeholders(String node, LocalSnapshot state, StoredDefinitions stored) {
        Set<String> files = stored.damagedChecks();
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
        for (CheckOwner owner : stored.damagedOwners()) {
            LocalService local = state.service(owner.serviceId());
            if (local != null) {
                candidates.add(placeholder(serviceCheck(node, local.service(), owner.checkId()), local.token()));
            } else if (owner.serviceId().isEmpty()) {
                candidates.add(placeholder(nodeCheck(node, owner.checkId()), ""));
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

    private static HealthCheck nodeCheck(String node, String id) {
        return new HealthCheckBuilder()
                .node(node)
                .checkId(id)
                .name(id)
                .status(HealthCheck.CRITICAL)
                .output(OUTPUT)
                .build();
    }

    private static LocalCheck placeholder(HealthCheck check, String token) {
        return new LocalCheck(check, CheckTypeCodec.ZERO, token, Origin.API, null);
    }
}
