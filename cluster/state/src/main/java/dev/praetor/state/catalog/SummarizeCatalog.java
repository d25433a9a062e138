package dev.praetor.state.catalog;

import dev.praetor.model.catalog.CatalogSummary;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthSummary;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts nodes, services and checks by health. A node takes the status of its worst node check, and an instance that of
 * its worst service check; unknown statuses count as passing there. Checks are counted by their exact status, as
 * observed in Consul.
 *
 * <p>The totals of nodes and services are stored, so only the owners of failing checks are looked up.
 */
public record SummarizeCatalog() implements Query<CatalogSummary> {

    @Override
    public Indexed<CatalogSummary> run(StateSnapshot snapshot) {
        Map<String, Count> checks = new HashMap<>();
        Set<Owner> warning = new HashSet<>();
        Set<Owner> critical = new HashSet<>();
        Cursor<HealthCheck> all = snapshot.table(CatalogTables.CHECKS).rows().prefix(Scope.LOCAL.prefix());
        while (all.next()) {
            checks.computeIfAbsent(all.value().name(), _ -> new Count(0)).add(HealthCheck.PASSING);
        }
        for (HealthCheck check : CatalogReads.failingChecks(snapshot)) {
            Objects.requireNonNull(checks.get(check.name())).demote(check.status());
            if (check.isCritical() || check.status().equals(HealthCheck.WARNING)) {
                (check.isCritical() ? critical : warning)
                        .add(new Owner(Names.lower(check.node()), Names.lower(check.serviceId())));
            }
        }
        warning.removeAll(critical);

        Count nodes = new Count(snapshot.table(CatalogTables.NODES).rows().size());
        Map<String, Count> services = new HashMap<>();
        for (ServiceSummary service : snapshot.table(CatalogTables.SERVICE_NAMES)
                .rows()
                .prefix(Scope.LOCAL.prefix())
                .toList()) {
            services.put(service.name(), new Count(service.instances()));
        }
        Map.of(HealthCheck.WARNING, warning, HealthCheck.CRITICAL, critical).forEach((status, owners) -> {
            for (Owner owner : owners) {
                Count count = owner.serviceId().isEmpty() ? nodes : services.get(owner.serviceName(snapshot));
                if (count != null) {
                    count.demote(status);
                }
            }
        });
        return snapshot.indexed(
                WholeCatalog.index(snapshot, Scope.LOCAL),
                new CatalogSummary(List.of(nodes.summary("")), summaries(services), summaries(checks)));
    }

    /** A node, or an instance on it, in lower case. */
    private record Owner(String node, String serviceId) {
        @Nullable
        String serviceName(StateSnapshot snapshot) {
            ServiceInstance instance = CatalogReads.service(snapshot, node, serviceId);
            return instance == null ? null : instance.service().service();
        }
    }

    private static List<HealthSummary> summaries(Map<String, Count> counts) {
        List<HealthSummary> summaries = new ArrayList<>(counts.size());
        counts.forEach((name, count) -> summaries.add(count.summary(name)));
        summaries.sort(Comparator.comparing(HealthSummary::name));
        return summaries;
    }

    /** Owned by one evaluation. */
    private static final class Count {
        private int total;
        private int passing;
        private int warning;
        private int critical;

        Count(int passing) {
            this.total = passing;
            this.passing = passing;
        }

        /** Gives one of the passing objects another status. */
        void demote(String status) {
            total--;
            passing--;
            add(status);
        }

        void add(String status) {
            total++;
            switch (status) {
                case HealthCheck.PASSING -> passing++;
                case HealthCheck.WARNING -> warning++;
                case HealthCheck.CRITICAL -> critical++;
                default -> {}
            }
        }

        HealthSummary summary(String name) {
            return new HealthSummary(name, total, passing, warning, critical);
        }
    }

    @Override
    public Interest interest() {
        return WholeCatalog.interest(Scope.LOCAL);
    }
}
