package dev.praetor.state.catalog;

import dev.praetor.model.catalog.CatalogSummary;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthSummary;
import dev.praetor.model.catalog.Node;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Scope;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts nodes, services and checks by health. A node takes the status of its worst node check, and an instance that of
 * its worst service check; unknown statuses count as passing there. Checks are counted by their exact status, as
 * observed in Consul.
 */
public record SummarizeCatalog() implements Query<CatalogSummary> {

    @Override
    public Indexed<CatalogSummary> run(StateSnapshot snapshot) {
        SortedMap<String, Count> services = new TreeMap<>();
        Cursor<ServiceInstance> instances =
                snapshot.table(CatalogTables.SERVICES).rows().prefix(new KeyBuilder().build());
        while (instances.next()) {
            ServiceInstance instance = instances.value();
            count(services, instance.service().service())
                    .add(worst(CatalogReads.checks(
                            snapshot, instance.node(), instance.service().id())));
        }
        SortedMap<String, Count> checks = new TreeMap<>();
        Cursor<HealthCheck> all = snapshot.table(CatalogTables.CHECKS).rows().prefix(new KeyBuilder().build());
        while (all.next()) {
            count(checks, all.value().name()).add(all.value().status());
        }
        return snapshot.indexed(
                WholeCatalog.index(snapshot, Scope.LOCAL),
                new CatalogSummary(List.of(nodes(snapshot).summary("")), summaries(services), summaries(checks)));
    }

    private static Count nodes(StateSnapshot snapshot) {
        Count count = new Count();
        Cursor<Node> nodes = snapshot.table(CatalogTables.NODES).rows().prefix(new KeyBuilder().build());
        while (nodes.next()) {
            count.add(worst(CatalogReads.checks(snapshot, nodes.value().node(), "")));
        }
        return count;
    }

    private static Count count(SortedMap<String, Count> counts, String name) {
        return counts.computeIfAbsent(name, none -> new Count());
    }

    private static String worst(List<HealthCheck> checks) {
        String worst = HealthCheck.PASSING;
        for (HealthCheck check : checks) {
            if (check.isCritical()) {
                return HealthCheck.CRITICAL;
            }
            if (check.status().equals(HealthCheck.WARNING)) {
                worst = HealthCheck.WARNING;
            }
        }
        return worst;
    }

    private static List<HealthSummary> summaries(SortedMap<String, Count> counts) {
        List<HealthSummary> summaries = new ArrayList<>(counts.size());
        counts.forEach((name, count) -> summaries.add(count.summary(name)));
        return summaries;
    }

    /** Owned by one evaluation. */
    private static final class Count {
        private int total;
        private int passing;
        private int warning;
        private int critical;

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
