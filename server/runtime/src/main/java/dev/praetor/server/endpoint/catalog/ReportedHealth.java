package dev.praetor.server.endpoint.catalog;

import dev.praetor.base.Lists;
import dev.praetor.model.catalog.Endpoints;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.HealthUpdate;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.StandIn;
import dev.praetor.server.admission.Markers;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The writes that make the catalog show a {@link HealthUpdate}. They set the results of stored checks and add
 * {@link Markers}, so they define nothing and fit into a full store. Pure.
 *
 * @param rows only the checks that change
 * @param needsStandIn whether a {@link StandIn} must represent something that the catalog lacks
 */
record ReportedHealth(List<HealthCheck> rows, boolean needsStandIn) {

    private static final String MOVED = "The instance has a new name, address or port, which the catalog lacks.";
    private static final String FAILING = "The agent has a failing check that the catalog lacks.";

    /** @param instance the stored definition, or null for a report on the node */
    static ReportedHealth of(HealthUpdate report, @Nullable NodeService instance, StateReader state) {
        NodeService probed = report.service();
        boolean moved = instance != null && probed != null && !Endpoints.same(instance, probed);
        List<HealthCheck> rows = new ArrayList<>();
        List<HealthCheck> unstored = new ArrayList<>();
        for (HealthCheck check : Lists.orEmpty(report.checks())) {
            HealthCheck row = check.serviceId().equals(report.serviceId()) ? rowFor(check, report.node(), state) : null;
            if (row != null && (!moved || row.isCritical())) {
                rows.add(row);
            } else if (row == null && !check.isPassing() && !check.isSuspicion()) {
                unstored.add(check);
            }
        }
        boolean needsStandIn = moved || !unstored.isEmpty();
        if (needsStandIn) {
            boolean critical = moved || unstored.stream().anyMatch(HealthCheck::isCritical);
            rows.add(StandIn.of(
                    report.node(),
                    report.serviceId(),
                    critical ? HealthCheck.CRITICAL : HealthCheck.WARNING,
                    moved ? MOVED : FAILING));
        }
        rows.removeIf(row -> isShown(row, state));
        return new ReportedHealth(List.copyOf(rows), needsStandIn);
    }

    /** Returns the row that shows a check's result, or null if that would take a new definition. */
    private static @Nullable HealthCheck rowFor(HealthCheck check, String node, StateReader state) {
        HealthCheck stored = CatalogReads.check(state, node, check.checkId());
        if (stored != null) {
            // The catalog ignores the case of IDs, so this may be another check.
            return stored.checkId().equals(check.checkId())
                            && stored.serviceId().equals(check.serviceId())
                    ? HealthCheckBuilder.from(stored)
                            .status(check.status())
                            .output(check.output())
                            .build()
                    : null;
        }
        HealthCheck marker = new HealthCheckBuilder()
                .node(node)
                .checkId(check.checkId())
                .name(check.name())
                .status(HealthCheck.CRITICAL)
                .notes(check.notes())
                .output(check.output())
                .serviceId(check.serviceId())
                .type(check.type())
                .build();
        return check.isCritical() && Markers.subjectOf(marker, state) != null ? marker : null;
    }

    private static boolean isShown(HealthCheck row, StateReader state) {
        HealthCheck stored = CatalogReads.check(state, row.node(), row.checkId());
        return stored != null
                && stored.serviceId().equals(row.serviceId())
                && stored.status().equals(row.status())
                && stored.output().equals(row.output());
    }
}
