package dev.praetor.server.endpoint.health;

import dev.praetor.base.Lists;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.config.FindPolicies;
import java.util.List;

/**
 * The protect threshold: a health filter is skipped if it would keep too few instances. A suspect instance counts as
 * healthy, or a quick restart would bring back the failed ones. Pure.
 */
public final class Protection {
    private Protection() {}

    /** Applies a health filter to the instances that are left after ACLs and all other filters. */
    static InstanceSet filter(InstanceSet selected, HealthFilter health) {
        List<CheckServiceNode> healthy =
                Filters.keep(selected.instances(), instance -> health.matches(instance.checks()));
        List<CheckServiceNode> counted = Filters.keep(selected.instances(), instance -> !mayBeInMaintenance(instance));
        long trusted = counted.stream()
                .filter(instance ->
                        health.matches(Filters.keep(Lists.orEmpty(instance.checks()), check -> !check.isSuspicion())))
                .count();
        // Dividing is exact at the boundary, where multiplying is not: 0.28 * 25 exceeds 7.
        return trusted < counted.size() && (double) trusted / counted.size() < selected.threshold()
                ? new InstanceSet(counted, selected.threshold(), true)
                : selected.with(healthy);
    }

    /** Returns whether a {@code ?passing} query that selects these instances is protected. */
    public static boolean applies(List<CheckServiceNode> instances, double threshold) {
        return filter(new InstanceSet(instances, threshold), HealthFilter.PASSING)
                .isProtected();
    }

    /** Counts the services for which a {@code ?passing} query without other filters is protected. */
    public static long countServices(StateSnapshot state) {
        return FindPolicies.thresholds(state, List.of()).entrySet().stream()
                .filter(service -> applies(
                        new ListCheckServiceNodes(service.getKey(), false)
                                .run(state)
                                .value(),
                        service.getValue()))
                .count();
    }

    /**
     * Whether an instance may be in maintenance. A sidecar with a critical alias check counts too, because that check
     * looks the same whether its service has failed or is in maintenance.
     */
    private static boolean mayBeInMaintenance(CheckServiceNode instance) {
        boolean sidecar =
                instance.service() != null && instance.service().kind().equals("connect-proxy");
        return instance.checks() != null
                && instance.checks().stream()
                        .filter(HealthCheck::isCritical)
                        .anyMatch(check -> check.isMaintenance()
                                || (sidecar && check.type().equals("alias")));
    }
}
